package org.nakhoda.dist.status;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.dist.supervise.ExitHistory;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.PidFile;

/**
 * Waits for a cluster's components to become ready, unless one has failed permanently. Hope ends when the supervisor does, when a process
 * has ended twice soon after its start, and when a part says for some time that nothing but a repair will help; whatever time may heal is
 * waited for, and shown.
 */
public final class ReadinessWaiter {
    public static final Duration PATIENCE = Duration.ofMinutes(4);

    /** What a process answers may be from before a repair, until it has tried once more. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(12);

    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int HOPELESS = 2;
    private static final List<String> COMPONENTS = List.of(
            ClusterProcessSpecs.MASTER,
            ClusterProcessSpecs.CONTAINERD,
            ClusterProcessSpecs.NODE,
            ClusterProcessSpecs.DNS);

    private final DataDirectoryLayout layout;
    private final ProgressReporter progress;
    private final Duration steady;
    private final Instant begin = Instant.now();

    /** @param fresh whether all was started just now */
    public ReadinessWaiter(DataDirectoryLayout layout, ProgressReporter progress, boolean fresh) {
        this(layout, progress, fresh ? SOON : LONGEST_PAUSE);
    }

    /** @param steady how long a fault has to be said to last before it is believed */
    ReadinessWaiter(DataDirectoryLayout layout, ProgressReporter progress, Duration steady) {
        this.layout = layout;
        this.progress = progress;
        this.steady = steady;
    }

    /**
     * How a part looks at one moment.
     *
     * @param lacks what it waits for, or what is wrong, in words; may be empty
     * @param lasting whether time alone will not mend that
     */
    public record Observation(boolean ready, String lacks, boolean lasting) {
        static final Observation READY = new Observation(true, "", false);

        static Observation waiting(String lacks) {
            return new Observation(false, lacks, false);
        }

        static Observation broken(String why) {
            return new Observation(false, why, true);
        }
    }

    public interface Probe {
        Observation now() throws Exception;
    }

    /** @throws UserErrorException whose last line is the reason */
    public void await(String what, String component, Probe look) throws Exception {
        progress.begin(what);
        long started = System.nanoTime();
        long hopeful = started;
        while (true) {
            Observation observation = look.now();
            if (observation.ready()) {
                progress.done(what, "ready");
                return;
            }
            requireHope();
            long now = System.nanoTime();
            hopeful = observation.lasting() ? hopeful : now;
            if (now - hopeful > steady.toNanos()) {
                throw new UserErrorException(what + " cannot become ready; the log is " + layout.log(component) + "\n"
                        + observation.lacks());
            }
            if (now - started > PATIENCE.toNanos()) {
                throw new UserErrorException(
                        what + " did not become ready within " + PATIENCE.toMinutes() + " minutes; the log is "
                                + layout.log(component) + "\n"
                                + (observation.lacks().isEmpty()
                                        ? LogTail.reason(layout.log(component))
                                        : observation.lacks()));
            }
            progress.update(observation.lacks().isEmpty() ? what : what + ": " + observation.lacks());
            Thread.sleep(POLL.toMillis());
        }
    }

    /** @throws UserErrorException if a process that is needed does not stay */
    public void requireHope() throws UserErrorException, IOException {
        if (new PidFile(layout.run(), PidFile.SUPERVISOR).running().isEmpty()) {
            throw new UserErrorException("the supervisor exited; its log is " + layout.log(PidFile.SUPERVISOR) + "\n"
                    + LogTail.reason(layout.log(PidFile.SUPERVISOR)));
        }
        for (String component : COMPONENTS) {
            if (new ExitHistory(layout.run(), component).failuresSince(begin) >= HOPELESS) {
                String advice = component.equals(ClusterProcessSpecs.CONTAINERD)
                        ? ". " + new Containerd(layout).resetAdvice()
                        : "";
                throw new UserErrorException(
                        "the process " + component + " exits immediately after starting; its log is "
                                + layout.log(component) + advice + "\n" + LogTail.reason(layout.log(component)));
            }
        }
    }
}
