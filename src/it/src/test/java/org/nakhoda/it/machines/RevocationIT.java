package org.nakhoda.it.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Revocation with real processes: a master, a worker and their agents. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevocationIT {
    private Machines machines;

    @BeforeAll
    void start() {
        machines = Machines.start(1);
    }

    @AfterAll
    void stop() {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    void a_removed_worker_stays_out_until_it_joins_again(@TempDir Path copy) {
        Machine worker = machines.workers().get(0);
        keep(worker, "kubelet-client", copy);
        String api = "https://" + machines.master().address() + ":6443/api";
        assertThat(status(copy, "kubelet-client", api)).isEqualTo("200");

        machines.master().nakhoda(List.of("remove", worker.name())).orFail();

        assertThat(status(copy, "kubelet-client", api)).isEqualTo("401");
        worker.nakhoda(List.of("down")).orFail();
        assertThat(worker.start(List.of("up")).all()).contains("the API server rejects the node agent");
        assertThat(machines.kubectl().ok("get nodes -o name")).doesNotContain(worker.name());

        machines.join(worker);

        assertThat(machines.kubectl().ok("get nodes -o name")).contains(worker.name());
        assertThat(status(copy, "kubelet-client", api)).isEqualTo("401");
    }

    @Test
    void a_masters_own_certificates_are_replaced_and_their_copies_get_nothing_from_the_api_or_an_agent(
            @TempDir Path copy) {
        Machine master = machines.master();
        String api = "https://" + master.address() + ":6443/api";
        String agent = "https://" + master.address() + ":10250/pods";
        String proxied = "get --raw /api/v1/nodes/" + master.name() + "/proxy/healthz";
        List<String> files = List.of("admin", "apiserver-kubelet-client");
        for (String file : files) {
            keep(master, file, copy);
            eventually(() -> assertThat(status(copy, file, agent)).isEqualTo("200"));
        }
        machines.kubectl().ok(proxied);

        master.nakhoda(List.of(
                        "certificate",
                        "revoke",
                        "--kubeconfig",
                        master.data().resolve("admin.kubeconfig").toString()))
                .orFail();
        master.nakhoda(List.of("certificate", "revoke", "--user", "kube-apiserver-kubelet-client"))
                .orFail();

        for (String file : files) {
            assertThat(status(copy, file, api)).isEqualTo("401");
            eventually(() -> assertThat(status(copy, file, agent)).isEqualTo("401"));
            eventually(() -> assertThat(status(master.data().resolve("pki"), file, agent))
                    .isEqualTo("200"));
        }
        machines.kubectl().ok(proxied);
    }

    private static void keep(Machine machine, String file, Path copy) {
        Path pki = machine.data().resolve("pki");
        machine.shell()
                .run(
                        "cp",
                        pki.resolve(file + ".crt").toString(),
                        pki.resolve(file + ".key").toString(),
                        copy.toString())
                .orFail();
    }

    private String status(Path directory, String file, String url) {
        return machines.master()
                .shell()
                .run(
                        "curl",
                        "-sk",
                        "--noproxy",
                        "*",
                        "-m",
                        "30",
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "--cert",
                        directory.resolve(file + ".crt").toString(),
                        "--key",
                        directory.resolve(file + ".key").toString(),
                        url)
                .out()
                .strip();
    }
}
