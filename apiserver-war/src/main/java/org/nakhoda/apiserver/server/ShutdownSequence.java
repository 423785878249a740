package org.nakhoda.apiserver.server;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops parts one after the other; one that fails keeps no other open. */
public final class ShutdownSequence {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownSequence.class);

    private ShutdownSequence() {}

    /** @param parts null for one that was never started */
    public static void all(AutoCloseable... parts) {
        for (AutoCloseable part : parts) {
            try {
                if (part != null) {
                    part.close();
                }
            } catch (Exception | LinkageError e) {
                LOG.error("Failed to close {}", part.getClass().getSimpleName(), e);
            }
        }
    }
}
