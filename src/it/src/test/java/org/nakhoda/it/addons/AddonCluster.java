package org.nakhoda.it.addons;

import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.cluster.TestRegistry;

/** A cluster without a route out, and beside it a registry that mirrors all others. */
final class AddonCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path folder;
    private final TestCluster cluster;
    private final TestRegistry registry;
    private final String[] up;
    private final List<Process> processes = new ArrayList<>();

    /** @param name one short word */
    AddonCluster(String name, Path folder) throws IOException {
        this.folder = folder;
        cluster = TestCluster.prepare("nakhoda-" + name, "172.31.239.1");
        Path certificates = newFolder();
        TestRegistry.certify(cluster.onNode(), certificates, address());
        registry = new TestRegistry(cluster.onNode(), certificates, address(), 5000);
        up = new String[] {
            "up",
            "--cgroup-root",
            name,
            "--node-metrics-address",
            "0.0.0.0",
            "--registry-mirrors",
            "*=https://" + registry.host(),
            "--registry-ca-file",
            certificates.resolve("ca.crt").toString()
        };
        cluster.nakhodaOf(Path.of(System.getProperty("nakhoda.earlier", TestCluster.HOME.toString())), up)
                .orFail();
    }

    /** Replaces the running release with this build, as the manual describes. */
    void upgrade() {
        cluster.nakhoda("down", "--keep-pods").orFail();
        cluster.nakhoda(up).orFail();
    }

    Kubectl kubectl() {
        return cluster.kubectl();
    }

    String address() {
        return cluster.nodeAddress();
    }

    Path kubeletDirectory() {
        return cluster.data().resolve("node/kubelet");
    }

    Path newFolder() throws IOException {
        return Files.createTempDirectory(folder, "files");
    }

    ImageBuilder image() throws IOException {
        return new ImageBuilder(newFolder(), registry);
    }

    /** Runs a script on the node, with the administrator's kubeconfig. */
    String run(String script, Object... values) {
        return cluster.onNode()
                .run(TIMEOUT.multipliedBy(2), "", List.of("sh", "-ec", script.formatted(values)))
                .orFail();
    }

    /** Starts a program on the node, which runs until the cluster is closed. Its output is kept with the cluster's logs. */
    void start(String name, String command) throws IOException {
        Path log = cluster.data().resolve("logs").resolve(name + ".log");
        processes.add(cluster.onNode().start(List.of("sh", "-c", "exec " + command + " > " + log + " 2>&1")));
    }

    void install(String manifests) {
        kubectl()
                .withInput(manifests, "apply", "--server-side", "--force-conflicts", "-f", "-")
                .orFail();
    }

    void awaitDeployments(String namespace) {
        await(() -> kubectl().ok("-n %s wait deployment --all --for=condition=Available --timeout=10s", namespace));
    }

    /** Retries, because a webhook or a new kind may not be ready. */
    void apply(String yaml, Object... values) {
        await(() -> kubectl().apply(yaml.formatted(values)));
    }

    void await(Runnable assertion) {
        within(TIMEOUT, () -> {
            assertion.run();
            return true;
        });
    }

    @Override
    public void close() {
        run(
                "kubectl cluster-info dump --all-namespaces --output-directory %s >/dev/null || true",
                cluster.data().resolve("logs/dump"));
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        registry.close();
        cluster.close();
    }
}
