package org.nakhoda.it.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.it.cluster.Containerd2;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestRegistry;
import org.nakhoda.it.machines.Machines;
import org.nakhoda.it.wire.Network;

/** The program of {@code src/it/run-conformance}. */
public final class RunConformance {
    private static final int REGISTRY_PORT = 5000;

    /** As short as the usual one, because a test uses the longest socket path that fits below that. */
    private static final String DRA_KUBELET_DIR = "/var/tmp/nkm-dra";

    /** Most tests wait most of their time. */
    private static final int AT_ONCE = Integer.getInteger("conformance.processes", 8);

    private static final List<String> REGISTRIES = List.of(
            "promoterE2eRegistry",
            "buildImageRegistry",
            "gcEtcdRegistry",
            "gcRegistry",
            "sigStorageRegistry",
            "dockerLibraryRegistry",
            "cloudProviderGcpRegistry");

    private RunConformance() {}

    public static void main(String[] words) throws IOException, InterruptedException {
        Suite selected = Suite.valueOf(words[0].toUpperCase(Locale.ROOT));
        Path built = Path.of(words[1]);
        Path beside = built.resolve("registry");
        DirectoryTreeOperations.delete(beside);
        TestRegistry.certify(new Shell(List.of(), Map.of(), Files.createDirectories(beside)), beside, Network.CLIENTS);
        Map<String, String> settings = new HashMap<>(Map.of(
                "PATH",
                Containerd2.programs() + ":" + System.getenv("PATH"),
                "NAKHODA_REGISTRY_CA_FILE",
                beside.resolve("ca.crt").toString(),
                "NAKHODA_CONTAINERD_CONFIG_DIR",
                runtimeHandler(beside).toString(),
                "NAKHODA_SYSTEM_LOGS",
                "true",
                "NAKHODA_EVICTION_HARD",
                "memory.available<100Mi"));
        if (selected == Suite.DRA) {
            settings.put("NAKHODA_KUBELET_DIR", DRA_KUBELET_DIR);
        }
        int exit;
        try (Machines machines = Machines.startDualStack(selected.workers(), settings);
                TestRegistry registry = new TestRegistry(machines.outside(), beside, Network.CLIENTS, REGISTRY_PORT)) {
            Shell suite = new Shell(
                    machines.master().shell().prefix(),
                    Map.of("KUBE_TEST_REPO_LIST", registries(beside).toString()),
                    built);
            Images.push(
                    built,
                    suite.run("./e2e.test", "--list-images")
                            .orFail()
                            .lines()
                            // the tests move the images of their manifests to the registry later
                            .map(image -> image.replaceFirst("^[^/]+/sig-storage/", registry.host() + "/"))
                            .filter(image -> image.startsWith(registry.host() + "/"))
                            .toList(),
                    registry);
            exit = run(suite, selected, machines.master().data(), words.length > 2 ? words[2] : "");
        }
        DirectoryTreeOperations.delete(beside);
        System.exit(exit);
    }

    /** Some tests expect every node to have the runtime handler {@code test-handler}. */
    private static Path runtimeHandler(Path folder) throws IOException {
        Path directory = Files.createDirectories(folder.resolve("containerd"));
        Files.writeString(directory.resolve("test-handler.toml"), """
                version = 2
                [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.test-handler]
                  runtime_type = "io.containerd.runc.v2"
                """);
        return directory;
    }

    /** The suite's list of registries: ours, but for those from which a pull is meant to fail. */
    private static Path registries(Path folder) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of("invalidRegistry: " + Network.CLIENTS + ":1", "privateRegistry: " + Network.CLIENTS + ":1"));
        REGISTRIES.forEach(name -> lines.add(name + ": " + Network.CLIENTS + ":" + REGISTRY_PORT));
        return Files.write(folder.resolve("registries.yaml"), lines);
    }

    /** Ginkgo itself keeps the tests that need the cluster to themselves for the end. */
    private static int run(Shell suite, Suite selected, Path data, String focus)
            throws IOException, InterruptedException {
        Exclusions exclusions = new Exclusions();
        Path report =
                Files.createDirectories(suite.directory().resolve("report")).resolve("ginkgo.json");
        Files.deleteIfExists(report);

        Process ginkgo = suite.start(List.of(
                "sh",
                "-c",
                "exec \"$@\" 2>&1",
                "-",
                "./ginkgo",
                "--procs=" + AT_ONCE,
                "--no-color",
                "--silence-skips",
                "--timeout=3h",
                "--label-filter=" + selected.labelFilter(System.getenv("LABELS")),
                "--skip=" + (selected == Suite.CONFORMANCE ? "" : exclusions.regularExpression()),
                "--json-report=" + report.getFileName(),
                "--output-dir=" + report.getParent(),
                "--focus=" + focus,
                "./e2e.test",
                "--",
                "--provider=skeleton",
                "--kubeconfig=" + data.resolve("admin.kubeconfig"),
                "--kubelet-root-dir=" + (selected == Suite.DRA ? DRA_KUBELET_DIR : data.resolve("node/kubelet")),
                "--num-nodes=" + (selected.workers() + 1),
                "--kubectl-path=" + suite.directory().resolve("kubectl"),
                "--disable-log-dump",
                "--report-dir=" + suite.directory().resolve("report")));
        ginkgo.getInputStream().transferTo(System.out);
        int exit = ginkgo.waitFor();
        ResultSummary.print(report, exclusions);
        return exit;
    }
}
