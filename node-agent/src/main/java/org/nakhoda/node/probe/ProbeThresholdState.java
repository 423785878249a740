package org.nakhoda.node.probe;

/**
 * What one probe says after what it has seen so far: the health changes only when as many results in a row speak for it as
 * its threshold asks for. Not thread-safe.
 */
final class ProbeThresholdState {
    /** What the results speak for. */
    enum Health {
        UNKNOWN,
        PASSED,
        FAILED
    }

    private final int successThreshold;
    private final int failureThreshold;
    private Health health;
    private boolean lastSuccess;
    private int inARow;

    ProbeThresholdState(Health initial, int successThreshold, int failureThreshold) {
        this.health = initial;
        this.successThreshold = successThreshold;
        this.failureThreshold = failureThreshold;
    }

    Health health() {
        return health;
    }

    /** @return whether the health has changed */
    boolean record(boolean success) {
        inARow = success == lastSuccess ? inARow + 1 : 1;
        lastSuccess = success;
        if (inARow < (success ? successThreshold : failureThreshold)) {
            return false;
        }
        Health now = success ? Health.PASSED : Health.FAILED;
        boolean changed = health != now;
        health = now;
        return changed;
    }
}
