package org.nakhoda.it.guest;

import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;

/**
 * The emulated machine, which is the only node of a master of this one. Its wire is a tap device in the master's network namespace, and
 * leads nowhere else. All that is known of it is in files, so that another process can take it over.
 */
final class Guest {
    /** As the tests of the shared cluster call their node. */
    static final String NODE = "node-a";

    /** What is not reserved of its memory. */
    static final long MEMORY_OF_PODS = 600L << 20;

    static final Path FOLDER = TestCluster.HOME.resolve("src/it/target/guest");

    private static final String CLUSTER = "nakhoda-it-guest";
    /** Both as in {@code src/it/guest/uplink.network}. */
    private static final String ADDRESS = "10.0.2.15";

    private static final String GATEWAY = "10.0.2.2";
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private Guest() {}

    static Optional<ProcessHandle> process() {
        try {
            return ProcessHandle.of(
                    Long.parseLong(Files.readString(FOLDER.resolve("qemu.pid")).strip()));
        } catch (IOException notStarted) {
            return Optional.empty();
        }
    }

    /** The master, which from now on is the cluster that tests share. */
    static TestCluster master() {
        return TestCluster.share(CLUSTER, GATEWAY);
    }

    /** @param qemu its command, without a network */
    static void start(List<String> qemu) {
        TestCluster master = TestCluster.prepare(CLUSTER, GATEWAY);
        Shell beside = master.onNode();
        beside.run("ip", "tuntap", "add", "guest", "mode", "tap").orFail();
        beside.run("ip", "link", "set", "dev", "guest", "master", "uplink", "up")
                .orFail();
        List<String> command = new ArrayList<>(qemu);
        command.addAll(List.of("-daemonize", "-nic", "tap,ifname=guest,script=no,downscript=no,model=virtio-net-pci"));
        beside.run(LONGEST, "", command).orFail();
        String launcher = TestCluster.HOME.resolve("nakhoda").toString();
        beside.run(
                        LONGEST,
                        "",
                        List.of(
                                launcher,
                                "up",
                                "--data-dir",
                                master.data().toString(),
                                "--node-name",
                                "master",
                                "--node-address",
                                GATEWAY,
                                "--control-plane-only",
                                "--master-java-options=-XX:TieredStopAtLevel=1"))
                .orFail();
        within(LONGEST, () -> sh("true"));
    }

    /** As the package's page has it, so that in the end all runs in the unit. */
    static void join() {
        long reserved = number("awk '/MemTotal/ {print $2}' /proc/meminfo") - MEMORY_OF_PODS / 1024;
        sh("""
                export JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
                %s --node-name %s --reserved cpu=1,memory=%dKi --swap-behavior LimitedSwap --system-logs true \\
                  --eviction-hard 'memory.available<100Mi,nodefs.available<1Gi,pid.available<500' \\
                  --shutdown-grace 4m --shutdown-grace-critical 2m
                nakhoda down
                systemctl enable --now nakhoda
                """.formatted(master().nakhoda("token", "--worker").orFail().strip(), NODE, reserved));
    }

    /** Keeps its logs beside those of its console, and pulls its plug. */
    static void end() {
        process().ifPresent(qemu -> {
            try {
                Files.writeString(
                        FOLDER.resolve("node.log"),
                        attempt("tail -n +1 /var/lib/nakhoda/logs/*.log").all());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                qemu.destroy();
                qemu.onExit().join();
            }
        });
    }

    /** Runs a script there as root, up to the first command that fails. */
    static Shell.Result attempt(String script) {
        List<String> ssh = new ArrayList<>(
                List.of("ssh", "-F", "none", "-i", FOLDER.resolve("key").toString()));
        Stream.of(
                        "BatchMode=yes",
                        "LogLevel=ERROR",
                        "StrictHostKeyChecking=accept-new",
                        "UserKnownHostsFile=" + FOLDER.resolve("known_hosts"),
                        "ConnectTimeout=60",
                        "ServerAliveInterval=30",
                        // a handshake takes the guest seconds
                        "ControlMaster=auto",
                        "ControlPersist=60",
                        "ControlPath=/run/" + CLUSTER + ".ssh")
                .forEach(option -> ssh.addAll(List.of("-o", option)));
        ssh.addAll(List.of("root@" + ADDRESS, "set -e; " + script));
        return master().onNode().run(LONGEST, "", ssh);
    }

    /** @return what it printed */
    static String sh(String script) {
        return attempt(script).orFail().strip();
    }

    static long number(String script) {
        return Long.parseLong(sh(script));
    }
}
