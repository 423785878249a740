package org.nakhoda.scheduler.queue;

import java.time.Instant;
import java.util.List;

/**
 * Where a pod that was just rejected stands in the queue.
 *
 * @param ready how many pods are tried before it, even if it is woken now
 * @param next the first of those
 * @param waiting how many others were rejected, too
 * @param notBefore until then it is tried only while no other pod is ready
 * @param notAfter then it is tried even if nothing has changed
 */
public record RequeuePosition(
        int attempts, int ready, List<String> next, int waiting, Instant notBefore, Instant notAfter) {}
