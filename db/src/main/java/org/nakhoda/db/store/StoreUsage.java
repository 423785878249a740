package org.nakhoda.db.store;

/**
 * How close the store is to its limits. All but the watchers' numbers are known only to the leader, since it began to lead.
 *
 * @param objectBytes estimated heap use of all current objects
 * @param objectLimit beyond which growth is rejected
 * @param diskLow whether writes are rejected because the database's disk is nearly full
 * @param rejectedWrites for lack of disk or memory
 * @param historyBytes on disk, indexes included
 * @param historyTrims how often the history of the largest accounts was shortened
 * @param watchBytes what the watchers' buffers hold beyond the recent events
 * @param watchEvictions how often a buffer was freed to bound that
 */
public record StoreUsage(
        long objectBytes,
        long objectLimit,
        boolean diskLow,
        long rejectedWrites,
        long historyBytes,
        long historyTrims,
        long watchBytes,
        long watchEvictions) {
    public static final StoreUsage NONE = new StoreUsage(0, 0, false, 0, 0, 0, 0, 0);
}
