package org.nakhoda.node.shutdown;

import java.util.logging.LogManager;

/**
 * A log manager that stays open during shutdown. Java closes its log as soon as a process is told to end, and the agent may then have
 * minutes of work left.
 */
public final class ShutdownSafeLogManager extends LogManager {
    /** Each line is written at once, so there is nothing to close. */
    @Override
    public void reset() {}
}
