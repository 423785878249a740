package org.nakhoda.apiserver.security.audit;

import java.io.IOException;
import java.util.List;

/** A destination of audit events. */
interface AuditSink {
    /**
     * From any thread.
     *
     * @param events each as JSON in one line
     * @throws IOException if they are lost
     */
    void deliver(List<byte[]> events) throws IOException;

    /** The master stops. What is still delivered is tried without pauses, and leaves nothing open. */
    default void stop() {}
}
