package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/**
 * A pod looks a Service up every 20 ms, with glibc's default timeout and retries, while its node is upgraded and its agent is killed.
 * No lookup fails, and the pod keeps its container and its volumes. {@code -Dnakhoda.earlier=CHECKOUT} names a built earlier release to
 * start from; the default is this build.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeUpgradeIT {
    /** Each lookup has a process of its own, so that one that waits does not hold up the others. It stops after half an hour. */
    private static final String CLIENT = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: client}
            data:
              version: one
              lookups: |
                $| = 1; $SIG{CHLD} = 'IGNORE';
                for (1 .. 90000) {
                  if (!fork) { print gethostbyname('kubernetes') ? "ok\\n" : "failed at " . gmtime() . "\\n"; exit }
                  select undef, undef, undef, 0.02;
                }
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: client}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - name: main
                image: %s
                command: [sh, -c, 'echo kept >> /scratch/file; exec /usr/bin/perl /config/lookups']
                volumeMounts:
                - {name: usr, mountPath: /usr, readOnly: true}
                - {name: lib, mountPath: /lib, readOnly: true}
                - {name: lib64, mountPath: /lib64, readOnly: true}
                - {name: config, mountPath: /config}
                - {name: scratch, mountPath: /scratch}
              volumes:
              - {name: usr, hostPath: {path: /usr}}
              - {name: lib, hostPath: {path: /lib}}
              - {name: lib64, hostPath: {path: /lib64}}
              - {name: config, configMap: {name: client}}
              - {name: scratch, emptyDir: {}}
            """.formatted(Manifests.IMAGE);

    private TestCluster cluster;
    private Kubectl kubectl;
    private String container;

    @BeforeAll
    void startLookups() {
        cluster = TestCluster.prepare("nakhoda-it-upgrade", "172.31.240.1");
        cluster.nakhodaOf(Path.of(System.getProperty("nakhoda.earlier", TestCluster.HOME.toString())), "up")
                .orFail();
        kubectl = cluster.kubectl();
        eventually(() -> kubectl.apply(CLIENT));
        kubectl.ok("wait --for=condition=Ready pod/client --timeout=120s");
        container = container();
        eventually(() -> assertThat(lookups()).contains("ok"));
    }

    private void assertThatNoLookupHasFailed() {
        eventually(this::lookups);
        int before = lookups().size();
        // more than the ten seconds after which a lookup gives up
        eventually(() -> assertThat(lookups()).hasSizeGreaterThan(before + 600));
        List<String> all = lookups();
        assertThat(all.stream().filter(line -> !line.equals("ok"))).isEmpty();
        assertThat(container()).isEqualTo(container);
        System.out.println(all.size() + " lookups so far, and none has failed");
    }

    @AfterAll
    void purge() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void an_upgrade_during_which_the_master_is_stopped() {
        cluster.nakhoda("down", "--keep-pods").orFail();
        ProcessHandle oldDns = process("dns");

        cluster.nakhoda("up").orFail();

        eventually(() -> assertThat(oldDns.isAlive()).isFalse());
        kubectl.ok("patch configmap client -p {\"data\":{\"version\":\"two\"}}");
        eventually(() -> assertThat(kubectl.ok("exec client -- cat /scratch/file /config/version"))
                .isEqualTo("kept\ntwo"));
        assertThatNoLookupHasFailed();
    }

    @Test
    @Order(2)
    void a_killed_agent() {
        killAndAwaitSuccessor("node");

        assertThatNoLookupHasFailed();
    }

    /** Whether lookups fail meanwhile depends on how fast the machine starts a process. */
    @Test
    @Order(3)
    void a_killed_dns_process_is_started_again() {
        killAndAwaitSuccessor("dns");

        assertThat(kubectl.ok("exec client -- /usr/bin/getent ahostsv4 kubernetes"))
                .startsWith("10.96.0.1 ");
    }

    private void killAndAwaitSuccessor(String component) {
        ProcessHandle killed = process(component);
        killed.destroyForcibly();
        eventually(() -> assertThat(cluster.pid("run/" + component + ".pid")).isNotEqualTo(killed.pid()));
        eventually(() -> cluster.nakhoda("status").orFail());
    }

    private ProcessHandle process(String component) {
        return ProcessHandle.of(cluster.pid("run/" + component + ".pid")).orElseThrow();
    }

    private List<String> lookups() {
        return kubectl.ok("logs client").lines().toList();
    }

    private String container() {
        return kubectl.ok("get pod client -o jsonpath={.status.containerStatuses[0].containerID}");
    }
}
