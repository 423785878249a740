package org.nakhoda.it.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.Shell.Result;
import org.nakhoda.it.wire.Network;

/** One of several machines: a namespace, a data folder and a control group. */
public final class Machine {
    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));
    private static final Duration LONGEST_COMMAND = Duration.ofMinutes(6);

    private final int number;
    private final Shell shell;
    private volatile String address;
    private volatile String ipv6Address = "";

    public Machine(int number, Network network) {
        this(number, network, Map.of());
    }

    Machine(int number, Network network, Map<String, String> environment) {
        this.number = number;
        this.address = Network.address(number);
        this.shell = new Shell(network.inside(number).prefix(), environment, HOME);
    }

    int number() {
        return number;
    }

    /** Its node's. */
    public String name() {
        return Network.namespace(number);
    }

    public String address() {
        return address;
    }

    void useIpv6Address(String added) {
        ipv6Address = added;
    }

    void movedTo(String newAddress) {
        address = newAddress;
    }

    /** Traversable, because PostgreSQL does not run as root. */
    public Path data() {
        return Path.of("/var/tmp", name());
    }

    /** A shell in its network. */
    public Shell shell() {
        return shell;
    }

    /** Runs the launcher there. */
    public Result nakhoda(List<String> words) {
        List<String> command = new ArrayList<>(List.of(HOME.resolve("nakhoda").toString()));
        command.addAll(words);
        command.addAll(List.of("--data-dir", data().toString()));
        return shell.run(LONGEST_COMMAND, "", command);
    }

    /** Starts what is there, or joins by what {@code nakhoda token} has printed. */
    public Result start(List<String> words) {
        return nakhoda(Stream.concat(
                        words.stream(),
                        Stream.of(
                                "--node-name",
                                name(),
                                "--node-address",
                                ipv6Address.isEmpty() ? address() : address() + "," + ipv6Address,
                                "--cgroup-root",
                                name().replace("-", "")))
                .toList());
    }

    /** Supervisor, agent, DNS and container runtime; the supervisor first, that it starts nothing again. */
    public List<ProcessHandle> programs() {
        return Stream.of("supervisor", "node", "dns", "containerd")
                .flatMap(program -> process(program).stream())
                .toList();
    }

    /** Without a word to the others; the supervisor first, that it starts nothing again. */
    public void killMaster() {
        Stream.of("supervisor", "master")
                .forEach(program -> process(program).orElseThrow().destroyForcibly());
    }

    private Optional<ProcessHandle> process(String program) {
        try {
            String first = Files.readString(data().resolve("run").resolve(program + ".pid"))
                    .strip()
                    .split("\\s")[0];
            return ProcessHandle.of(Long.parseLong(first)).filter(ProcessHandle::isAlive);
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** What its programs said, for who looks into a failure. */
    public void keepLogs() {
        Path kept = HOME.resolve("src/it/target/cluster-logs").resolve(name());
        shell.run("rm", "-rf", kept.toString());
        shell.run("mkdir", "-p", kept.getParent().toString());
        shell.run("cp", "-r", data().resolve("logs").toString(), kept.toString());
    }

    /** Stops it and takes away all its data; also of one that never was. */
    public Result purge() {
        return nakhoda(List.of("down", "--purge", "--yes"));
    }

    @Override
    public String toString() {
        return name();
    }
}
