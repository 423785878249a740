package org.nakhoda.it.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.it.cluster.Shell.Result;

/**
 * A cluster for system tests. It lives in a network namespace of its own, so that it disturbs no cluster of the machine and
 * none of its traffic leaves. Most tests share one, which is started on first use and purged when the test JVM ends.
 */
public final class TestCluster implements AutoCloseable {
    public static final Path HOME = Path.of(System.getProperty("nakhoda.home"));

    private static final String BESIDE = "-beside";
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private static TestCluster shared;

    private final String name;
    private final String address;
    private final Path data;
    private final Shell inside;

    /** @param name of the network namespace, and of the data folder, too: short, because unix sockets have short names */
    private TestCluster(String name, String address, String path) {
        this.name = name;
        this.address = address;
        // traversable, because PostgreSQL does not run as root
        this.data = Path.of("/var/tmp", name);
        this.inside = new Shell(
                List.of("nsenter", "--net=/run/netns/" + name),
                Map.of("KUBECONFIG", data.resolve("admin.kubeconfig").toString(), "PATH", path),
                HOME);
    }

    /**
     * The running cluster, on the host's containerd unless {@code -Dcontainerd2=true} is given. Skips the calling test where one cannot
     * be: without root there are no containers.
     */
    public static synchronized TestCluster shared() {
        if (shared == null) {
            String path = Boolean.getBoolean("containerd2") ? Containerd2.programs() + ":" : "";
            TestCluster cluster = prepare("nakhoda-it", "172.31.255.1", path + System.getenv("PATH"));
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
            cluster.nakhoda("up").orFail();
            shared = cluster;
        }
        return shared;
    }

    /** Makes a cluster that runs already the {@link #shared} one; closing it is the caller's. */
    public static synchronized TestCluster share(String name, String address) {
        shared = new TestCluster(name, address, System.getenv("PATH"));
        return shared;
    }

    /**
     * The network for a cluster that the caller starts with options of its own, and closes.
     *
     * @param address the node's, alone in its /24
     */
    public static TestCluster prepare(String name, String address) {
        return prepare(name, address, System.getenv("PATH"));
    }

    /** @param programs a folder whose programs go before the machine's */
    public static TestCluster prepare(String name, String address, Path programs) {
        return prepare(name, address, programs + ":" + System.getenv("PATH"));
    }

    private static TestCluster prepare(String name, String address, String path) {
        assumeTrue("root".equals(System.getProperty("user.name")), "a node with real containers needs root");
        TestCluster cluster = new TestCluster(name, address, path);
        cluster.makeNetwork();
        cluster.nakhoda("down", "--purge", "--yes");
        return cluster;
    }

    private void makeNetwork() {
        Shell outside = outside();
        outside.run("ip", "netns", "delete", name);
        outside.run("ip", "netns", "add", name).orFail();
        inside.run("ip", "link", "set", "lo", "up").orFail();
        inside.run("ip", "link", "add", "uplink", "type", "bridge").orFail();
        inside.run("ip", "address", "add", address + "/24", "dev", "uplink").orFail();
        inside.run("ip", "link", "set", "uplink", "up").orFail();
    }

    @Override
    public void close() {
        keepLogs();
        Result down = nakhoda("down", "--purge", "--yes");
        if (down.exit() != 0) {
            System.err.println(down.all());
        }
        outside().run("ip", "netns", "delete", name + BESIDE);
        outside().run("ip", "netns", "delete", name);
    }

    /** What the components said, for who looks into a failure. */
    private void keepLogs() {
        Path kept = HOME.resolve("src/it/target/cluster-logs").resolve(name);
        outside().run("rm", "-rf", kept.toString());
        outside().run("mkdir", "-p", kept.getParent().toString());
        outside().run("cp", "-r", data.resolve("logs").toString(), kept.toString());
    }

    private static Shell outside() {
        return new Shell(List.of(), Map.of(), HOME);
    }

    /** Runs the launcher against this cluster. */
    public Result nakhoda(String... arguments) {
        return nakhodaOf(HOME, arguments);
    }

    /** Runs the launcher of another checkout against this cluster. */
    public Result nakhodaOf(Path home, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(home.resolve("nakhoda").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data-dir", data.toString(), "--node-name", "node-a", "--node-address", address));
        return inside.run(Duration.ofMinutes(5), "", command);
    }

    /** The newest kubectl of this machine. */
    public Kubectl kubectl() {
        List<Path> binaries = Kubectl.binaries();
        return kubectl(binaries.get(binaries.size() - 1));
    }

    public Kubectl kubectl(Path binary) {
        return new Kubectl(inside, binary);
    }

    /** A shell in the node's network namespace. */
    public Shell onNode() {
        return inside;
    }

    /** A shell on another machine of the node's link, where no pod's interface comes and goes. It is made anew by each call. */
    public Shell besideNode() {
        String beside = name + BESIDE;
        inside.run("ip", "link", "delete", "beside");
        outside().run("ip", "netns", "delete", beside);
        outside().run("ip", "netns", "add", beside).orFail();
        inside.run(
                        "ip", "link", "add", "beside", "up", "master", "uplink", "type", "veth", "peer", "name", "eth0",
                        "netns", beside)
                .orFail();
        Shell shell = new Shell(List.of("nsenter", "--net=/run/netns/" + beside), Map.of(), HOME);
        shell.run("ip", "link", "set", "eth0", "addrgenmode", "none").orFail();
        shell.run("ip", "address", "add", address.replaceFirst("\\d+$", "254/24"), "dev", "eth0")
                .orFail();
        shell.run("ip", "link", "set", "dev", "eth0", "up").orFail();
        return shell;
    }

    public String nodeAddress() {
        return address;
    }

    public Path data() {
        return data;
    }

    /** Makes a namespace that no other test uses. */
    public String newNamespace(String purpose) {
        String name = purpose + "-" + NAMESPACES.incrementAndGet();
        kubectl().ok("create namespace %s", name);
        return name;
    }

    /**
     * The process ids of a component, as {@code nakhoda status} would name it.
     *
     * @param file below DATA/run or another pid file of the data directory
     */
    public long pid(String file) {
        try {
            return Long.parseLong(Files.readString(data.resolve(file)).strip().split("\\s")[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
