package org.nakhoda.it.runtimes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.cluster.TestImage;
import org.nakhoda.it.cluster.TestRegistry;

/** A cluster with a closed and an open registry and a proxy beside it, and the words in which the tests are told. */
final class RegistryTestCluster implements AutoCloseable {
    static final String NAME = "nakhoda-it-runtime";
    static final String ADDRESS = "172.31.243.1";
    static final String GROUP = "runtime";
    static final String DEMO = "localhost/nakhoda/demo:1";
    private static final int OPEN_PORT = 5001;

    final TestCluster cluster;
    final Kubectl kubectl;
    final Path folder = Path.of("/var/tmp", NAME + "-beside");
    TestRegistry closed;
    TestRegistry open;
    private final List<AutoCloseable> started = new ArrayList<>();

    RegistryTestCluster(TestCluster cluster) {
        this.cluster = cluster;
        this.kubectl = cluster.kubectl();
    }

    void startRegistries() throws IOException {
        DirectoryTreeOperations.delete(folder);
        Files.createDirectories(folder);
        Shell node = cluster.onNode();
        TestRegistry.certify(node, folder, ADDRESS);
        closed = closing(new TestRegistry(node, folder, ADDRESS, 5000, "ann", "bob"));
        open = closing(new TestRegistry(node, folder, ADDRESS, OPEN_PORT));
        String classes = WebProxy.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        Process proxy = node.start(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx32m",
                "-cp",
                classes,
                WebProxy.class.getName(),
                ADDRESS,
                "" + OPEN_PORT,
                hold().toString()));
        started.add(() -> proxy.destroyForcibly().waitFor());
    }

    /** It is closed after the cluster. */
    <T extends AutoCloseable> T closing(T part) {
        started.add(part);
        return part;
    }

    /** While this file is there, nothing gets through the proxy. */
    Path hold() {
        return folder.resolve("hold");
    }

    void up(List<String> options) {
        cluster.nakhoda(Stream.concat(Stream.of("up", "--cgroup-root", GROUP), options.stream())
                        .toArray(String[]::new))
                .orFail();
        eventually(() -> kubectl.ok("get serviceaccount default"));
    }

    /** An OCI archive of busybox whose {@code /about/name} has this name in it. Its user 1000 is in the group 50, too. */
    Path archive(String name) {
        Path file = folder.resolve(name.replace('/', '-') + ".tar");
        Path files = Path.of(file + ".files");
        cluster.onNode().run("sh", "-ec", """
                rm -rf $0; mkdir -p $0/bin $0/etc $0/about; cd $0
                cp $(command -v busybox) bin; for applet in sh sleep cat id; do ln -s busybox bin/$applet; done
                printf $1 > about/name
                printf 'root:x:0:0::/:\\nann:x:1000:1000::/:\\n' > etc/passwd
                printf 'ann:x:1000:\\nstaff:x:50:ann\\n' > etc/group
                """, files.toString(), name).orFail();
        TestImage.write(file, "archived.test/" + name + ":1", "\"Env\": [\"PATH=/bin\"]", List.of(files));
        return file;
    }

    /** @return the whole name of a new image there */
    String push(TestRegistry registry, String repository) {
        return registry.push(archive(repository), repository, "1");
    }

    /** A pod that idles. The last two are fields of YAML mappings, separated by commas. */
    void pod(String name, String image, String container, String spec) {
        kubectl.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec: {terminationGracePeriodSeconds: 1,
                  containers: [{name: main, image: "%s", command: [sh, -c, "echo begun; trap 'exit 3' TERM; sleep 100000 & wait"], %s}], %s}
                """.formatted(name, image, container, spec));
    }

    String field(String pod, String path) {
        return kubectl.ok("get pod %s -o jsonpath={%s}", pod, path);
    }

    String events(String pod) {
        return kubectl.ok("get events --field-selector=involvedObject.name=%s -o jsonpath={.items[*].message}", pod);
    }

    void runs(String... pods) {
        for (String pod : pods) {
            eventually(() -> assertThat(field(pod, ".status.containerStatuses[0].ready"))
                    .as(() -> pod + ": " + events(pod))
                    .isEqualTo("true"));
        }
    }

    void waits(String pod, String... reasons) {
        eventually(() -> assertThat(field(pod, ".status.containerStatuses[0].state.waiting.reason"))
                .as(() -> pod + ": " + events(pod))
                .isIn((Object[]) reasons));
    }

    void isRefused(String pod, String... words) {
        eventually(() -> assertThat(field(pod, ".status['phase','reason','message']"))
                .startsWith("Failed")
                .contains(words));
    }

    String in(String pod, String script) {
        return kubectl.run("exec", pod, "--", "sh", "-c", script).orFail().strip();
    }

    String onNode(String script) {
        return cluster.onNode().run("sh", "-ec", script).orFail().strip();
    }

    /** The supervisor starts another. */
    void kill(String component) {
        long pid = cluster.pid("run/" + component + ".pid");
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        eventually(() -> assertThat(cluster.pid("run/" + component + ".pid")).isNotEqualTo(pid));
    }

    @Override
    public void close() throws Exception {
        cluster.close();
        for (AutoCloseable part : started) {
            part.close();
        }
        DirectoryTreeOperations.delete(folder);
    }
}
