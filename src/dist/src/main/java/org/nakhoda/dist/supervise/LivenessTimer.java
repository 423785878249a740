package org.nakhoda.dist.supervise;

import java.time.Duration;

/**
 * How long nothing was heard of a process. While it boots it cannot answer, but processors work for it: a slow machine's
 * process is on its way for as long as it takes, and one that hangs is idle. Times are those of one clock.
 */
final class LivenessTimer {
    /** An idle application server does not come to it within minutes. */
    private static final Duration SOME_WORK = Duration.ofSeconds(15);

    private Duration last;
    private Duration workThen;

    /** @param work how long processors have worked for it so far */
    LivenessTimer(Duration now, Duration work) {
        this.last = now;
        this.workThen = work;
    }

    void answered(Duration now) {
        last = now;
    }

    /** Counts as a sign when enough has come together since the last one. */
    void worked(Duration now, Duration work) {
        if (work.minus(workThen).compareTo(SOME_WORK) >= 0) {
            last = now;
            workThen = work;
        }
    }

    Duration silence(Duration now) {
        return now.minus(last);
    }
}
