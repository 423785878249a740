package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.payara.PayaraDomain;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.process.JavaRuntime;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.pki.ClusterPki;

/**
 * One run of a master in a folder of its own, with a launcher and an agent that talk to it, so that Java can keep the classes that
 * each has loaded. Without an archive everything works, only slower, so that a run that fails is said and no more.
 */
final class ClassArchiveBuilder {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final DistributionLayout distribution;
    private final Path log;
    private final Path madeFor;
    private final Map<String, Process> started = new LinkedHashMap<>();

    ClassArchiveBuilder(DistributionLayout distribution) {
        this.distribution = distribution;
        this.log = distribution.root().resolve("warm-up.log");
        this.madeFor = Path.of(distribution.classArchive(ClusterProcessSpecs.MASTER) + ".options");
    }

    /** An archive is refused, and all of it, by a process with other libraries or modules than it was made for. */
    boolean areCurrent() throws IOException {
        return missing().isEmpty()
                && Files.exists(madeFor)
                && Files.readString(madeFor).equals(conditions());
    }

    private List<String> missing() {
        return DistributionSetup.ARCHIVED.stream()
                .filter(process -> !Files.exists(distribution.classArchive(process)))
                .toList();
    }

    private String conditions() throws IOException {
        List<String> lines = new ArrayList<>(ClusterProcessSpecs.serverOptions(distribution));
        List<Path> libraries = new ArrayList<>(distribution.libraries());
        libraries.addAll(distribution.application().libraries());
        for (Path library : libraries) {
            lines.add(library.getFileName() + " " + Files.getLastModifiedTime(library));
        }
        return String.join("\n", lines);
    }

    /** Outdated archives must not stay: Java 25 would load the classes of an earlier build from them. */
    void delete() throws IOException {
        for (String process : DistributionSetup.ARCHIVED) {
            Files.deleteIfExists(distribution.classArchive(process));
            Files.deleteIfExists(incoming(process));
        }
    }

    /** @return what to say about it */
    String make() throws Exception {
        Files.createDirectories(madeFor.getParent());
        Files.deleteIfExists(log);
        Path data = Files.createTempDirectory("nakhoda-warm-up");
        // the database's user must pass through
        data.toFile().setExecutable(true, false);
        data.toFile().setReadable(true, false);
        try {
            warmUp(settings(data), new DataDirectoryLayout(data));
        } finally {
            started.values().forEach(Process::destroyForcibly);
            new ClusterStopper(new DataDirectoryLayout(data), distribution, new ProgressReporter(System.err, false))
                    .run(true);
        }
        Files.writeString(madeFor, conditions());
        return missing().isEmpty()
                ? "created"
                : "not created for " + String.join(", ", missing()) + ": startup will be slower; see " + log;
    }

    private void warmUp(Settings settings, DataDirectoryLayout layout) throws Exception {
        prepare(layout, settings);
        Process master = start(
                ClusterProcessSpecs.MASTER,
                ClusterProcessSpecs.of(settings, distribution).get(0).command());
        if (!awaitReady(master, LauncherApiClient.of(settings, layout))) {
            return;
        }
        start(DistributionSetup.LAUNCHER, launcherCommand(layout));
        start(ClusterProcessSpecs.NODE, ClusterProcessSpecs.agentCommand(settings, distribution, "warm-up"));
        new WarmUpRequests(settings.apiServer(), layout.pki()).run();
        keep(DistributionSetup.LAUNCHER);
        keep(ClusterProcessSpecs.NODE);
        master.destroy();
        keep(ClusterProcessSpecs.MASTER);
    }

    private List<String> launcherCommand(DataDirectoryLayout layout) {
        return List.of(
                JavaRuntime.command(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-D" + DistributionLayout.HOME_PROPERTY + "=" + distribution.home(),
                "-D" + DistributionLayout.ROOT_PROPERTY + "=" + distribution.root(),
                "-cp",
                distribution.classPath(),
                "org.nakhoda.dist.Nakhoda",
                "prepare",
                "--warm-up=" + layout.data());
    }

    private Path incoming(String process) {
        return Path.of(distribution.classArchive(process) + ".new");
    }

    /** An archive is whole when its process has ended. */
    private void keep(String process) throws IOException, InterruptedException {
        if (started.get(process).waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && Files.exists(incoming(process))) {
            Files.move(incoming(process), distribution.classArchive(process));
        }
    }

    private static Settings settings(Path data) {
        return Settings.of(Map.of(
                "data-dir", data.toString(),
                "node-name", "warm-up",
                "node-address", "127.0.0.1",
                "api-address", "127.0.0.1",
                "api-port", Integer.toString(FreePorts.on("127.0.0.1")),
                "kubelet-port", Integer.toString(FreePorts.on("127.0.0.1")),
                "control-plane-only", "true",
                "log-level", "WARN"));
    }

    private void prepare(DataDirectoryLayout layout, Settings settings) throws Exception {
        PrivateFiles.createDirectory(layout.run());
        PrivateFiles.createDirectory(layout.logs());
        new ClusterPki(layout.pki(), Clock.systemUTC()).prepare(settings);
        SettingsFile.write(layout.settingsFile(), settings);
        PayaraDomain.prepare(layout.payara(), distribution.payara(), settings);
        // leaves the database's programs with the distribution
        EmbeddedDatabaseInitializer.begin(settings, distribution, layout);
    }

    private Process start(String name, List<String> plain) throws IOException {
        List<String> command = new ArrayList<>(plain);
        command.add(command.indexOf(JavaRuntime.command()) + 1, JavaRuntime.archiveOutput(incoming(name)));
        Process process = new ProcessBuilder(command)
                .directory(distribution.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        started.put(name, process);
        return process;
    }

    private static boolean awaitReady(Process master, LauncherApiClient api) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && master.isAlive()) {
            if (api.ready()) {
                return true;
            }
            Thread.sleep(200);
        }
        return false;
    }
}
