package org.nakhoda.dist.supervise;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.output.LogFormatter;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.process.ProcessSpec;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.dist.runtime.ContainerdLeakCleaner;
import org.nakhoda.host.pki.CertificateRenewal;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The supervisor's process: {@code Supervisor DATA_DIR}. One at a time for a data folder, by a lock that the kernel lets go
 * with the process. SIGTERM ends the supervising only; who wants the cluster to stop ends this process first and then the
 * components.
 */
public final class Supervisor {

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration LOG_CHECK = Duration.ofSeconds(10);

    private static final Duration PID_CHECK = Duration.ofSeconds(1);

    private Supervisor() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        LogFormatter.install(java.util.logging.Logger.getLogger(""));
        DataDirectoryLayout layout = new DataDirectoryLayout(Path.of(args[0]));
        Settings settings = SettingsFile.read(layout.settingsFile());
        try (Lock lock = Lock.take(layout.run().resolve("supervisor.lock"));
                Lock node = settings.controlPlaneOnly() ? Lock.none() : Lock.take(nodeLock())) {
            LOG.info("Supervising {} with {} and {}", layout.data(), lock, node);
            PidFile pidFile = new PidFile(layout.run(), PidFile.SUPERVISOR);
            ProcessRef self = ProcessRef.of(ProcessHandle.current().pid()).orElseThrow();
            pidFile.write(self);
            begin("pid file", () -> keep(pidFile, self));
            DistributionLayout.current().markAsRunning(layout);
            List<ProcessSpec> children = ClusterProcessSpecs.of(settings, DistributionLayout.current());
            for (ProcessSpec child : children) {
                begin(child.name(), new SupervisedProcess(child, layout.run(), ProcessRestartBackoff.DEFAULT));
            }
            if (!settings.worker()) {
                startMasterWatch(layout, settings);
            }
            if (children.stream().anyMatch(child -> child.name().equals(ClusterProcessSpecs.CONTAINERD))) {
                PidFile containerd = new PidFile(layout.run(), ClusterProcessSpecs.CONTAINERD);
                begin(
                        "containerd leak cleaner",
                        new ContainerdLeakCleaner(new Containerd(layout), containerd, Clock.systemUTC()));
            }
            rotateLogs(layout);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load the certificates in " + layout.pki(), e);
        }
    }

    private static void begin(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * systemd deletes the file after a start that took too long, and leaves this process running: no later command would find it,
     * and none could start another.
     */
    private static void keep(PidFile pidFile, ProcessRef self) {
        try {
            while (true) {
                Thread.sleep(PID_CHECK.toMillis());
                if (pidFile.read().isEmpty()) {
                    pidFile.write(self);
                }
            }
        } catch (IOException e) {
            LOG.error("Failed to recreate the supervisor's deleted pid file: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One node agent at a time in a network namespace: bridge, firewall table and service proxy are its. */
    private static Path nodeLock() throws IOException {
        return Path.of("/run/nakhoda-node-" + Files.getAttribute(Path.of("/proc/self/ns/net"), "unix:ino") + ".lock");
    }

    private static void startMasterWatch(DataDirectoryLayout layout, Settings settings)
            throws IOException, GeneralSecurityException {
        AtomicReference<LauncherApiClient> probe = new AtomicReference<>(LauncherApiClient.of(settings, layout));
        Runnable reload = () -> {
            try {
                probe.set(LauncherApiClient.of(settings, layout));
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalStateException("cannot read the renewed administrator certificate", e);
            }
        };
        CertificateRenewal renewal = new CertificateRenewal(layout, settings, Clock.systemUTC(), reload);
        boolean root = "root".equals(System.getProperty("user.name"));
        begin(
                "master liveness check",
                new MasterLivenessCheck(
                        new PidFile(layout.run(), ClusterProcessSpecs.MASTER),
                        probe::get,
                        reload,
                        layout.masters(),
                        root));
        begin("certificates", renewal);
    }

    private static void rotateLogs(DataDirectoryLayout layout) throws InterruptedException {
        var ending = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(ending::countDown, "shutdown"));
        do {
            try (Stream<Path> logs = Files.list(layout.logs())) {
                for (Path log :
                        logs.filter(file -> file.toString().endsWith(".log")).toList()) {
                    CopyTruncateLogRotation.DEFAULT.rotateIfLarge(log);
                }
            } catch (IOException e) {
                LOG.warn("Failed to rotate the logs in {}: {}", layout.logs(), e.getMessage());
            }
        } while (!ending.await(LOG_CHECK.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS));
    }

    /** A lock on a file that ends with its holder. */
    private record Lock(Path path, RandomAccessFile file, FileLock held) implements AutoCloseable {
        static Lock take(Path path) throws IOException {
            if (path.getParent() != null) {
                PrivateFiles.createDirectory(path.getParent());
            }
            var file = new RandomAccessFile(path.toFile(), "rw");
            FileLock held = file.getChannel().tryLock();
            if (held == null) {
                file.close();
                throw new IOException(path + " is locked by another supervisor");
            }
            return new Lock(path, file, held);
        }

        static Lock none() {
            return new Lock(Path.of("-"), null, null);
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
