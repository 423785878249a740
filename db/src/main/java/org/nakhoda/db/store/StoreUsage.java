package org.nakhoda.db.store;

/**
 * How close the store is to its limits. The numbers of objects, disk and history are known only to the leader, since it began to lead.
 *
 * @param objectBytes estimated heap use of all current objects
 * @param objectLimit beyond which growth is rejected
 * @param diskLow whether writes are rejected because the database's disk is nearly full
 * @param rejectedWrites for lack of disk or memory
 * @param historyBytes on disk, indexes included
 * @param historyTrims how often the history of the largest accounts was shortened
 * @param watchBytes what the watchers' buffers hold beyond the recent events
 * @param watchEvictions how often a buffer was freed to bound that
 * @param replayedChanges how many changes this process wrote again because the database had lost them
 * @param dataLosses how often this process found that acknowledged changes are permanently lost
 */
public record StoreUsage(
        long objectBytes,
        long objectLimit,
        boolean diskLow,
        long rejectedWrites,
        long historyBytes,
        long historyTrims,
        long watchBytes,
        long watchEvictions,
        long replayedChanges,
        long dataLosses) {
    public static final StoreUsage NONE = new StoreUsage(0, 0, false, 0, 0, 0, 0, 0, 0, 0);
}
