package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.HostProcessFinder;
import org.nakhoda.dist.masters.LeadershipHandover;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/**
 * Takes a cluster down in the reverse order of its start: first, of several masters, leadership goes to another; then the supervisor, so that nothing comes back; then the node
 * with its pods, the runtime, the master with its database. Every step is tried whatever became of the one before, and
 * what should be gone is looked for afterwards.
 */
public final class ClusterStopper {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RUNTIME_START_TIMEOUT = Duration.ofMinutes(2);

    private final DataDirectoryLayout layout;
    private final DistributionLayout distribution;
    private final ProgressReporter progress;
    private final List<String> troubles = new ArrayList<>();

    public ClusterStopper(DataDirectoryLayout layout, DistributionLayout distribution, ProgressReporter progress) {
        this.layout = layout;
        this.distribution = distribution;
        this.progress = progress;
    }

    private interface Action {
        void run() throws Exception;
    }

    /**
     * @param purge whether the data folder goes too
     * @return what could not be stopped or cleaned; empty if all is well
     */
    public List<String> run(boolean purge) throws Exception {
        if (!Files.isDirectory(layout.data())) {
            return List.of();
        }
        try (CommandLock lock = CommandLock.take(layout)) {
            Optional<Settings> settings = SettingsFile.readIfThere(layout.settingsFile());
            boolean several = settings.isPresent() && Files.isDirectory(layout.masters());
            handLeadershipOver(settings);
            attempt("supervisor", () -> stop(PidFile.SUPERVISOR));
            boolean node = settings.isPresent() && !settings.get().controlPlaneOnly();
            if (node) {
                attempt("node and its pods", () -> stopNode(settings.get()));
                attempt("cluster DNS", this::stopDns);
                attempt("containerd", () -> stop(ClusterProcessSpecs.CONTAINERD));
            }
            boolean worker = settings.isPresent() && settings.get().worker();
            if (!worker) {
                attempt("master and database", this::stopMaster);
            }
            if (node) {
                attempt("leftovers", () -> new HostCleanup(
                                layout, settings.get().cgroupRoot())
                        .clean()
                        .forEach(progress::say));
            }
            if (purge && troubles.isEmpty()) {
                attempt("data", () -> {
                    DirectoryTreeOperations.deleteThroughLink(layout.data());
                    progress.say("deleted " + layout.data());
                });
                if (worker) {
                    progress.say("this node is still registered in the cluster, unless it was removed before;"
                            + " run `nakhoda remove " + settings.get().nodeName() + "` on a master");
                }
                if (several) {
                    progress.say("if there are other masters, this one is still a member, unless it was removed"
                            + " before; run `nakhoda masters remove "
                            + settings.get().nodeName() + "` on one of them");
                }
            }
        }
        return List.copyOf(troubles);
    }

    /**
     * Ends what is of this build and leaves the pods with their runtime and DNS, which whoever starts the cluster next takes over.
     *
     * @return what could not be stopped; empty if all is well
     */
    public List<String> runKeepingPods() throws Exception {
        if (!Files.isDirectory(layout.data())) {
            return List.of();
        }
        try (CommandLock lock = CommandLock.take(layout)) {
            keepPods();
        }
        return List.copyOf(troubles);
    }

    /** As {@link #runKeepingPods}, for who has the lock. */
    List<String> keepPods() throws Exception {
        Optional<Settings> settings = SettingsFile.readIfThere(layout.settingsFile());
        // while the machine shuts down, the agent ends its pods first
        Duration grace = settings.map(known -> known.node().shutdownGrace()).orElse(Duration.ZERO);
        handLeadershipOver(settings);
        attempt("supervisor", () -> stop(PidFile.SUPERVISOR));
        if (settings.isPresent()) {
            try {
                DnsProcessKeeper.ensure(settings.get(), distribution);
            } catch (IOException e) {
                progress.say("Pods on this node have no DNS until it is started again: " + e.getMessage());
            }
        }
        attempt("node agent", () -> stop(new PidFile(layout.run(), ClusterProcessSpecs.NODE), TIMEOUT.plus(grace)));
        attempt("master and database", this::stopMaster);
        return List.copyOf(troubles);
    }

    private void handLeadershipOver(Optional<Settings> settings) throws InterruptedException {
        if (settings.isPresent()
                && Files.isDirectory(layout.masters())
                && new PidFile(layout.run(), ClusterProcessSpecs.MASTER)
                        .running()
                        .isPresent()) {
            new LeadershipHandover(layout, progress).run(settings.get().nodeName());
        }
    }

    private void stopDns() throws IOException, InterruptedException {
        DnsFiles files = DnsFiles.of(layout);
        stop(files.started(), TIMEOUT);
        stop(files.listening(), TIMEOUT);
        Files.deleteIfExists(files.zone());
    }

    private void stopMaster() throws IOException, InterruptedException {
        stop(ClusterProcessSpecs.MASTER);
        stopDatabase();
    }

    private void attempt(String what, Action action) {
        progress.begin("stopping " + what);
        try {
            action.run();
            progress.done(what, "stopped");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            troubles.add(what + ": interrupted");
        } catch (Exception e) {
            troubles.add(what + ": " + e.getMessage());
            progress.done(what, e.getMessage());
        }
    }

    private void stop(String component) throws IOException, InterruptedException {
        stop(new PidFile(layout.run(), component), TIMEOUT);
    }

    private static void stop(PidFile file, Duration timeout) throws IOException, InterruptedException {
        Optional<ProcessRef> running = file.running();
        if (running.isPresent()) {
            running.get().stop(timeout);
            if (running.get().alive()) {
                throw new IOException("failed to stop process " + running.get().pid());
            }
        }
        file.delete();
    }

    /** The agent goes first, then a process of its own removes pods and network while the runtime still answers. */
    private void stopNode(Settings settings) throws IOException, InterruptedException {
        stop(ClusterProcessSpecs.NODE);
        Optional<Process> runtime = runtimeForCleanup(settings);
        try {
            if (settings.criSocket().isEmpty()) {
                bypassBrokenRuntime(runtime);
            }
            cleanUpNode(settings);
        } finally {
            if (runtime.isPresent()) {
                runtime.get().destroy();
                runtime.get().waitFor();
            }
        }
    }

    /** Without its socket the cleanup does not wait for the runtime, and the containers are removed with the other leftovers. */
    private void bypassBrokenRuntime(Optional<Process> startedForCleanup) throws IOException, InterruptedException {
        Containerd containerd = new Containerd(layout);
        PidFile pidFile = new PidFile(layout.run(), ClusterProcessSpecs.CONTAINERD);
        long deadline = System.nanoTime() + RUNTIME_START_TIMEOUT.toNanos();
        boolean answers = containerd.answers();
        // one that is still starting is not broken
        while (!answers
                && System.nanoTime() < deadline
                && startedForCleanup.map(Process::isAlive).orElseGet(() -> pidFile.running()
                        .isPresent())) {
            Thread.sleep(100);
            answers = containerd.answers();
        }
        if (!answers || containerd.pluginFault().isPresent()) {
            Files.deleteIfExists(containerd.socket());
        }
    }

    /** Pods can only be removed by the runtime that made them; if it is dead it runs once more. */
    private Optional<Process> runtimeForCleanup(Settings settings) throws IOException, InterruptedException {
        if (settings.criSocket().isPresent()
                || new PidFile(layout.run(), ClusterProcessSpecs.CONTAINERD)
                        .running()
                        .isPresent()) {
            return Optional.empty();
        }
        Containerd containerd = new Containerd(layout);
        Process process = new ProcessBuilder(containerd.command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        layout.log(ClusterProcessSpecs.CONTAINERD).toFile()))
                .start();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < deadline && !containerd.answers()) {
            Thread.sleep(100);
        }
        return Optional.of(process);
    }

    private void cleanUpNode(Settings settings) throws IOException, InterruptedException {
        HostCommand.Result result = HostCommand.attempt(
                Duration.ofMinutes(2), ClusterProcessSpecs.agentCommand(settings, distribution, "cleanup"));
        if (!result.ok()) {
            List<String> lines = result.lines();
            throw new IOException(
                    "cleanup failed: " + String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size())));
        }
    }

    /** The master stops its database; if it was killed, its database is still there. */
    private void stopDatabase() throws IOException, InterruptedException {
        Path pidFile = layout.postgres();
        for (ProcessRef server : HostProcessFinder.withArgument(pidFile.toString() + "/", "postgres")) {
            server.stop(TIMEOUT);
        }
    }
}
