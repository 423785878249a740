package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.doctor.HostChecks;
import org.nakhoda.dist.doctor.PreflightCheck;
import org.nakhoda.dist.host.AddressChangeCheck;
import org.nakhoda.dist.host.DiskSpaceCheck;
import org.nakhoda.dist.host.HostFirewallCheck;
import org.nakhoda.dist.image.BundledImages;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.process.JavaRuntime;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.dist.runtime.ImageArchives;
import org.nakhoda.dist.status.DnsReadiness;
import org.nakhoda.dist.status.LogTail;
import org.nakhoda.dist.status.MasterReadiness;
import org.nakhoda.dist.status.NodeReadiness;
import org.nakhoda.dist.status.ReadinessWaiter;
import org.nakhoda.dist.supervise.Supervisor;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.datadir.DataPermissions;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/**
 * Brings a cluster up: checks the host, prepares the data folder, starts the supervisor and waits until the API server and
 * the node are ready. What can run beside the application server's boot does.
 */
public final class ClusterStarter {
    private static final Duration POLL = Duration.ofMillis(200);

    /** How long a node counts as alive after its agent's last word. */
    private static final Duration LEASE = Duration.ofSeconds(40);

    private final Settings settings;
    private final DistributionLayout distribution;
    private final ProgressReporter progress;
    private final DataDirectoryLayout layout;
    private ReadinessWaiter waiting;

    public ClusterStarter(Settings settings, DistributionLayout distribution, ProgressReporter progress) {
        this.settings = settings;
        this.distribution = distribution;
        this.progress = progress;
        this.layout = new DataDirectoryLayout(settings.dataDir());
    }

    /**
     * @return whether it was started now, false if it was running already
     * @throws UserErrorException if the user has to do something
     */
    public boolean run() throws Exception {
        return run(() -> {});
    }

    /** What has to come about between the start of the processes and their readiness. */
    public interface BeforeReadiness {
        void run() throws Exception;
    }

    /** As {@link #run()}, with something to wait for before the API server's readiness is. */
    public boolean run(BeforeReadiness between) throws Exception {
        if (!supervised()) {
            checkJoined();
            // before there is a lock in it
            PreflightCheck.require(List.of(new HostChecks(settings, distribution).dataFolder()));
        }
        try (CommandLock lock = CommandLock.take(layout)) {
            boolean running = supervised();
            if (running) {
                checkSameSettings();
            }
            DataPermissions.restrict(settings);
            boolean fresh = new InPlaceUpgrade(layout, distribution, progress).retire() || !running;
            Instant alive = Instant.now().minus(fresh ? Duration.ZERO : LEASE);
            waiting = new ReadinessWaiter(layout, progress, fresh);
            if (fresh) {
                checkHost(Files.isDirectory(layout.masters()));
                prepare();
                startSupervisor();
            }
            between.run();
            awaitReady(alive);
            return fresh;
        }
    }

    public URI server() {
        return settings.apiServer();
    }

    /**
     * Whether this machine has what the settings ask for; installs what it can. What can be known at once is said at once,
     * all of it.
     *
     * @param several whether the ports of several masters must be free, too
     */
    public void checkHost(boolean several) throws Exception {
        HostChecks checks = new HostChecks(settings, distribution);
        PreflightCheck.require(checks.atOnce(several));
        if (!settings.controlPlaneOnly()) {
            RequiredPackages.ensure(settings.criSocket().isEmpty(), settings.cniBinDir(), progress);
        }
        PreflightCheck.require(checks.ofNode());
    }

    /** @throws UserErrorException if what was started does not stay, and nothing is left to wait for */
    public void requireHope() throws UserErrorException, IOException {
        waiting.requireHope();
    }

    /** A folder that is not whole yet would become a new cluster with another one's keys. */
    private void checkJoined() throws UserErrorException {
        if (Files.exists(layout.joining())) {
            throw new UserErrorException(
                    "this machine has not finished joining a cluster; run the same `nakhoda join` command"
                            + " again, or discard it with `nakhoda down --purge`");
        }
    }

    /** The data folder, up to what the processes find when they start. */
    private void prepare() throws Exception {
        PrivateFiles.createDirectory(layout.run());
        PrivateFiles.createDirectory(layout.logs());
        if (settings.worker()) {
            checkIdentity();
        } else {
            prepareMaster();
        }
        SettingsFile.write(layout.settingsFile(), settings);
        AddressChangeCheck.recordStart(settings);
        if (ownContainerd()) {
            configureContainerd();
        }
    }

    /** One that has stayed for the pods' sake is started anew if it has other settings; the pods outlive that, too. */
    private void configureContainerd() throws IOException, InterruptedException {
        Containerd containerd = new Containerd(layout);
        Optional<ProcessRef> running = pidFile(ClusterProcessSpecs.CONTAINERD).running();
        if (running.isPresent() && !containerd.isConfigured(settings)) {
            running.get().stop(Duration.ofSeconds(30));
        }
        containerd.configure(settings);
    }

    private void prepareMaster() throws Exception {
        if (pidFile(ClusterProcessSpecs.MASTER).running().isEmpty()) {
            distribution.unpack();
            if (settings.embeddedDatabase()) {
                DirectoryTreeOperations.createPassable(layout.postgres());
            }
            EmbeddedDatabaseInitializer.begin(settings, distribution, layout);
        }
        List<String> made = new ClusterPki(layout.pki(), Clock.systemUTC()).prepare(settings);
        if (!made.isEmpty()) {
            progress.done("certificates", String.join(", ", made));
        }
        Kubeconfig.writeAdmin(layout.adminKubeconfig(), layout.pki(), server().toString());
    }

    /** A worker's agent renews its certificate while it runs; one that was away for too long is nobody any more. */
    private void checkIdentity() throws UserErrorException, IOException {
        Path file = layout.pki().resolve("kubelet-client.crt");
        Instant end;
        try {
            end = Pem.certificate(Pem.text(Files.readAllBytes(file)))
                    .getNotAfter()
                    .toInstant();
        } catch (NoSuchFileException | CertificateException missingOrDamaged) {
            end = Instant.MIN;
        }
        if (Instant.now().isAfter(end)) {
            throw new UserErrorException(
                    "this worker has no valid certificate; join it again: `nakhoda token --worker` on a"
                            + " master prints the command");
        }
    }

    private void startSupervisor() throws IOException, InterruptedException, UserErrorException {
        List<String> command = new ArrayList<>(List.of("setsid", JavaRuntime.command()));
        command.addAll(JavaRuntime.small("48m"));
        command.addAll(JavaRuntime.classArchive(distribution.classArchive(DistributionSetup.LAUNCHER)));
        command.addAll(List.of(
                "-Djava.util.logging.SimpleFormatter.format=%1$tFT%1$tT.%1$tLZ %4$-7s %3$s: %5$s%6$s%n",
                "-D" + DistributionLayout.HOME_PROPERTY + "=" + distribution.home(),
                "-D" + DistributionLayout.ROOT_PROPERTY + "=" + distribution.root(),
                "-cp",
                distribution.classPath(),
                Supervisor.class.getName(),
                layout.data().toString()));
        Path log = layout.log(PidFile.SUPERVISOR);
        // where the class path of the master begins
        Process process = new ProcessBuilder(command)
                .directory(distribution.root().toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        long deadline = System.nanoTime() + ReadinessWaiter.PATIENCE.toNanos();
        while (pidFile(PidFile.SUPERVISOR)
                .running()
                .filter(reference -> reference.pid() == process.pid())
                .isEmpty()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw new UserErrorException(
                        "the supervisor did not start; its log is " + log + "\n" + LogTail.reason(log));
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private void checkSameSettings() throws IOException, UserErrorException {
        Settings running = SettingsFile.read(layout.settingsFile());
        if (!running.equals(settings)) {
            throw new UserErrorException("the cluster in " + layout.data()
                    + " is running with different settings; run `nakhoda down` first, or use the same"
                    + " settings (see " + layout.settingsFile() + ")");
        }
    }

    /** @param alive when the node's agent must have spoken last */
    private void awaitReady(Instant alive) throws Exception {
        var images = CompletableFuture.runAsync(this::importImages);
        LauncherApiClient api = LauncherApiClient.of(settings, layout);
        if (!settings.worker()) {
            waiting.await(
                    "API server",
                    ClusterProcessSpecs.MASTER,
                    new MasterReadiness(api, Files.isDirectory(layout.masters())));
        }
        if (settings.controlPlaneOnly()) {
            return;
        }
        try {
            progress.begin("images");
            images.get();
            progress.done("images", "");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UserErrorException failure
                    ? failure
                    : new UserErrorException(
                            "failed to import the images: " + e.getCause().getMessage());
        }
        LauncherApiClient asNode = settings.worker() ? api : LauncherApiClient.asNode(settings, layout);
        waiting.await(
                "node " + settings.nodeName(),
                ClusterProcessSpecs.NODE,
                new NodeReadiness(settings, api, asNode, alive));
        waiting.await("cluster DNS", ClusterProcessSpecs.DNS, new DnsReadiness(layout));
        if (!settings.worker()) {
            ControlPlaneLabel.ensure(api, settings.nodeName()).ifPresent(progress::say);
        }
        HostFirewallCheck.problems(settings).forEach(progress::say);
        if (!settings.ownNetwork() && !api.nodeReady(settings.nodeName())) {
            progress.say("The node becomes ready when a CNI plugin is installed: apply that plugin's manifests.");
        }
        DiskSpaceCheck.warning(settings).ifPresent(progress::say);
    }

    private void importImages() {
        if (!ownContainerd()) {
            return;
        }
        Containerd containerd = new Containerd(layout);
        try {
            long deadline = System.nanoTime() + ReadinessWaiter.PATIENCE.toNanos();
            while (!containerd.answers()) {
                waiting.requireHope();
                if (System.nanoTime() > deadline) {
                    throw new IOException(
                            "containerd does not respond; see " + layout.log(ClusterProcessSpecs.CONTAINERD));
                }
                Thread.sleep(POLL.toMillis());
            }
            Optional<String> broken = containerd.pluginFault();
            if (broken.isPresent()) {
                throw new UserErrorException(broken.get());
            }
            containerd.admitUserNamespaces();
            BundledImages.assemble(distribution.images());
            List<String> present = containerd.images();
            for (var image : BundledImages.archives(distribution.images()).entrySet()) {
                if (!present.contains(image.getKey())) {
                    containerd.importImage(image.getValue());
                }
            }
            new ImageArchives(layout)
                    .importAll(settings.node().images().archives())
                    .forEach(progress::say);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e.getMessage(), e);
        } catch (UserErrorException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean ownContainerd() {
        return !settings.controlPlaneOnly() && settings.criSocket().isEmpty();
    }

    private boolean supervised() {
        return pidFile(PidFile.SUPERVISOR).running().isPresent();
    }

    private PidFile pidFile(String component) {
        return new PidFile(layout.run(), component);
    }
}
