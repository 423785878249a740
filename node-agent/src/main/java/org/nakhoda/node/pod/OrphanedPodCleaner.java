package org.nakhoda.node.pod;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.queue.DelayScheduler;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up after pods that were deleted while the agent was down and of which only files are left. What cannot go at once is tried until it
 * can.
 */
record OrphanedPodCleaner(Removal removal, Executor executor) {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedPodCleaner.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(20));

    /** Does nothing to a pod that is still there. */
    interface Removal {
        void remove(String uid) throws IOException;
    }

    void removeAll(PodDirectoryLayout files) {
        try {
            files.uids().forEach(uid -> remove(uid, 0));
        } catch (IOException e) {
            LOG.warn("Failed to clean up the directories of orphaned pods: {}", e.getMessage());
        }
    }

    private void remove(String uid, int failures) {
        try {
            removal.remove(uid);
        } catch (IOException | CriException e) {
            LOG.warn("Failed to clean up the directory of the orphaned pod {}, retrying: {}", uid, e.getMessage());
            DelayScheduler.after(BACKOFF.delay(failures), executor, () -> remove(uid, failures + 1));
        }
    }
}
