package org.nakhoda.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.machines.Machine;

/** An application server on a machine of its own, with one other application. The WAR comes and goes as a file. */
final class Server implements AutoCloseable {
    static final String READY = "Kubernetes API on https://";
    private static final String REFUSED = "Nakhoda cannot start";
    private static final Path JAVA = Path.of(System.getProperty("java.home"));
    private static final Duration LONGEST = Duration.ofMinutes(6);

    private final ServerProduct brand;
    private final Machine machine;
    private final Path folder;
    private final Path war;
    private final Shell home;
    private Process process;

    /** How much of the log is of earlier deployments. */
    private int read;

    private int neighbours;

    Server(ServerProduct brand, Machine machine, Path folder, Path war) throws IOException {
        this.brand = brand;
        this.machine = machine;
        this.folder = folder;
        this.war = war;
        this.home = new Shell(
                machine.shell().prefix(),
                Map.of(
                        "JAVA_HOME",
                        JAVA.toString(),
                        "NAKHODA_NODE_NAME",
                        machine.name(),
                        "JAVA_TOOL_OPTIONS",
                        // what is kept only while memory is plenty counts as gone
                        "-XX:SoftRefLRUPolicyMSPerMB=0 -Dnakhoda.settings=" + folder.resolve("settings")),
                brand.unpack(folder));
        Files.createDirectories(deployed(""));
        copyNeighbour();
    }

    /** Until the other application answers in a new version: the server has then done with what was copied or deleted before. */
    void replaceNeighbour() throws IOException {
        String text = copyNeighbour();
        eventually(() -> {
            assertThat(neighbour()).isEqualTo(text);
        });
    }

    /** @return what it answers */
    private String copyNeighbour() throws IOException {
        String text = "next door, version " + ++neighbours;
        Path coming = folder.resolve("coming");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(coming))) {
            out.putNextEntry(new ZipEntry("WEB-INF/"));
            out.putNextEntry(new ZipEntry("index.html"));
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        Files.move(coming, deployed("neighbour.war"), StandardCopyOption.ATOMIC_MOVE);
        return text;
    }

    Machine machine() {
        return machine;
    }

    private Path deployed(String name) {
        return home.directory().resolve(brand.deployments).resolve(name);
    }

    /** Copies the WAR in, over one that may be there, and starts the server unless it runs. */
    void copyWar(String... settings) throws IOException {
        read = wholeLog().length();
        Files.writeString(
                folder.resolve("settings"), "data-dir=" + machine.data() + "\n" + String.join("\n", settings));
        Files.move(Files.copy(war, folder.resolve("coming")), deployed("nakhoda.war"), StandardCopyOption.ATOMIC_MOVE);
        if (process == null) {
            process = home.start(List.of("sh", "-c", "exec " + brand.start + " >../console.log 2>&1"));
        }
    }

    /** Until the master is ready. */
    void deploy(String... settings) throws IOException {
        copyWar(settings);
        assertThat(await(READY)).contains(READY + machine.address() + ":6443", "export KUBECONFIG=" + kubeconfig());
    }

    /**
     * The other application goes on.
     *
     * @return the line with the reason
     */
    String refusal(String... settings) throws IOException {
        copyWar(settings);
        String line = await(READY);
        assertThat(line).contains(REFUSED);
        // servers repeat the reason, and the next deployment's log is not to begin with that
        eventually(() -> {
            assertThat(log()).containsPattern("WFLYCTL0186|CWWKZ00(02E|04E|12I|20I)|Autodeploy failed");
        });
        // Payara tries a failed file once more by itself
        Files.delete(deployed("nakhoda.war"));
        replaceNeighbour();
        return line;
    }

    /** The first line of this deployment's log that has a text, or a refusal. */
    String await(String text) {
        return within(LONGEST, () -> {
            brand.wakeLog(home, wholeLog());
            return log().lines()
                    .filter(line -> line.contains(text) || line.contains(REFUSED))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(brand + " has not said: " + text));
        });
    }

    void undeploy() throws IOException {
        Files.deleteIfExists(deployed("nakhoda.war"));
        eventually(() -> {
            assertThat(machine.data().resolve("run/server.pid")).doesNotExist();
        });
    }

    /** Undeploys, and takes the cluster's data away. */
    void forget() throws IOException {
        undeploy();
        machine.purge().orFail();
    }

    /** Since the WAR was last copied. */
    String log() {
        String whole = wholeLog();
        return whole.substring(read > whole.length() ? 0 : read);
    }

    private String wholeLog() {
        Path file = home.directory().resolve(brand.log);
        try {
            return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String addDataSource(ServerProduct.Pool pool) throws IOException {
        return brand.addDataSource(home, pool);
    }

    Path kubeconfig() {
        return machine.data().resolve("admin.kubeconfig");
    }

    Kubectl kubectl() {
        List<Path> binaries = Kubectl.binaries();
        return new Kubectl(
                new Shell(home.prefix(), Map.of("KUBECONFIG", kubeconfig().toString()), folder),
                binaries.get(binaries.size() - 1));
    }

    /** What the launcher prints for this server's data folder. */
    String nakhoda(String... words) {
        return machine.nakhoda(List.of(words)).orFail();
    }

    /** How many deployments have their classes in memory, after a collection. */
    long loaders() {
        return jcmd("GC.class_histogram")
                .lines()
                .filter(line -> line.endsWith(" org.nakhoda.config.settings.Setting"))
                .count();
    }

    Path dumpHeap() throws IOException {
        Path file = Path.of(System.getProperty("nakhoda.home"), "src/it/target", brand + ".hprof");
        Files.deleteIfExists(file);
        jcmd("GC.heap_dump", file.toString());
        return file;
    }

    private String neighbour() {
        return kubectl()
                .ok("--kubeconfig=/dev/null --server=http://localhost:%d get --raw /neighbour/index.html", brand.port);
    }

    /** The process that holds the server's port. */
    ProcessHandle jvm() {
        Matcher holder = Pattern.compile("pid=(\\d+)")
                .matcher(
                        home.run("ss", "-Hltnp", "sport", "=", ":" + brand.port).orFail());
        assertThat(holder.find()).as("%s listens", brand).isTrue();
        return ProcessHandle.of(Long.parseLong(holder.group(1))).orElseThrow();
    }

    String jcmd(String... words) {
        return machine.shell()
                .run(
                        LONGEST,
                        "",
                        Stream.concat(
                                        Stream.of(JAVA.resolve("bin/jcmd").toString(), Long.toString(jvm().pid())),
                                        Stream.of(words))
                                .toList())
                .orFail();
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            all.forEach(ProcessHandle::destroyForcibly);
            all.forEach(each ->
                    each.onExit().completeOnTimeout(each, 10, TimeUnit.SECONDS).join());
        }
        Path kept = Files.createDirectories(
                Path.of(System.getProperty("nakhoda.home"), "src/it/target/cluster-logs/servers"));
        Files.writeString(kept.resolve(brand + ".log"), wholeLog(), StandardCharsets.ISO_8859_1);
        machine.purge();
    }

    @Override
    public String toString() {
        return brand.toString();
    }
}
