package org.nakhoda.dist.supervise;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches that the master does not only run but answers. A server whose application failed to deploy, or that hangs, stays a
 * process; it is ended here, and so started again.
 *
 * <pre>
 *  BOOTING --ready--> SERVING --silent too long--> ended
 *     \--not ready for too long--> ended
 * </pre>
 *
 * <p>One of several masters may have to wait for the others, or for a copy of the database, before it is ready: while it boots,
 * it has to live only. So does every master on a machine that is slow: one that works is still on its way, one that
 * hangs does next to nothing.
 */
final class MasterLivenessCheck implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterLivenessCheck.class);
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(1);

    /** A restart makes an overload worse, for every client then connects again. But a master may also spin without end. */
    private static final Duration BUSY_SILENCE_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration DUMP_TIME = Duration.ofSeconds(1);
    private static final Duration BOOT_POLL = Duration.ofMillis(250);

    /** To be asked costs a handshake each time, as long as the answer is no. */
    private static final Duration WAITING_POLL = Duration.ofSeconds(1);

    private static final Duration SERVING_POLL = Duration.ofSeconds(5);

    private final PidFile pidFile;
    private final Supplier<LauncherApiClient> probe;
    private final Runnable reloadProbe;
    private final Path masters;
    private final boolean mayRestorePriority;

    /**
     * @param probe asked for each time, for its certificate is renewed
     * @param reloadProbe makes the probe use the certificate that is on disk now
     * @param masters the folder that is there if this master is one of several
     */
    MasterLivenessCheck(
            PidFile pidFile,
            Supplier<LauncherApiClient> probe,
            Runnable reloadProbe,
            Path masters,
            boolean mayRestorePriority) {
        this.reloadProbe = reloadProbe;
        this.masters = masters;
        this.pidFile = pidFile;
        this.probe = probe;
        this.mayRestorePriority = mayRestorePriority;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Optional<ProcessRef> master = pidFile.running();
                if (master.isPresent()) {
                    watch(master.get());
                }
                Thread.sleep(BOOT_POLL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when this process has ended. */
    private void watch(ProcessRef master) throws InterruptedException {
        boolean lowered = false;
        LivenessTimer signs = new LivenessTimer(now(), master.worked());
        Duration answered = now();
        boolean serving = false;
        while (master.alive()) {
            LauncherApiClient api = probe.get();
            if (!serving && mayRestorePriority && !lowered) {
                lowered = changePriority(master, true);
            }
            if (!serving && ask(api, "/readyz").ok()) {
                serving = true;
                answered = now();
                LOG.info("Master is ready");
                if (lowered) {
                    changePriority(master, false);
                }
            }
            boolean lives = (serving || Files.isDirectory(masters)) && lives(api);
            if (lives) {
                answered = now();
                signs.answered(answered);
            } else if (!serving || now().minus(answered).compareTo(BUSY_SILENCE_TIMEOUT) < 0) {
                signs.worked(now(), master.worked());
            }
            Duration silence = signs.silence(now());
            if (silence.compareTo(serving ? SILENCE_TIMEOUT : BOOT_TIMEOUT) > 0) {
                LOG.error(
                        "Master (process {}) has not responded for {} s, killing it; a thread dump is at"
                                + " the end of its log",
                        master.pid(),
                        now().minus(answered).toSeconds());
                master.dumpThreads();
                Thread.sleep(DUMP_TIME.toMillis());
                master.stop(Duration.ofSeconds(20));
                return;
            }
            Duration untilReady = lives ? WAITING_POLL : BOOT_POLL;
            Thread.sleep((serving ? SERVING_POLL : untilReady).toMillis());
        }
    }

    /** A master that rejects the probe's certificate is alive: an administrator has replaced and revoked that certificate. */
    private boolean lives(LauncherApiClient api) throws InterruptedException {
        LauncherApiClient.Response response = ask(api, "/livez");
        return response.ok() || response.code() == HttpURLConnection.HTTP_UNAUTHORIZED;
    }

    private LauncherApiClient.Response ask(LauncherApiClient api, String path) throws InterruptedException {
        LauncherApiClient.Response response = api.answer(path);
        if (response.code() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            try {
                reloadProbe.run();
            } catch (IllegalStateException e) {
                LOG.warn("Failed to read the administrator's certificate, retrying", e);
            }
        }
        return response;
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    private static boolean changePriority(ProcessRef master, boolean lower) throws InterruptedException {
        try {
            return lower ? JitCompilerPriority.lower(master) : JitCompilerPriority.restore(master);
        } catch (IOException e) {
            LOG.debug("Failed to change the priority of process {}: {}", master.pid(), e.getMessage());
            return false;
        }
    }
}
