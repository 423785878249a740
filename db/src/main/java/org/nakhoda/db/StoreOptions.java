package org.nakhoda.db;

import java.time.Duration;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.HistoryRetention;

/**
 * How a store is dimensioned. The defaults serve a cluster of some hundred nodes; tests make things small.
 *
 * @param batchMax how many writes are committed together at most
 * @param queueMax how many writes may wait before more are refused
 * @param ringEvents how many of the newest events stay in memory: watches that resume and lists that continue need them
 * @param ringBytes how many bytes of documents these may hold
 * @param watchBuffer how many events a watcher may be behind before it is closed
 * @param objectBytes how much of the heap all current objects may take; growth beyond it is rejected
 * @param retention how much history is kept
 * @param partitionWidth how many revisions one partition of the event table holds
 * @param socketTimeout how long the database may take for an answer before its connection counts as dead
 * @param probeDeadline how long {@code probe()} waits
 * @param patience for so long a leading master may be silent before another one takes its place. Of a process that ended the others
 *     hear otherwise, so that silence is for lost machines and lines: a master whose processors are wanted by others is silent for
 *     half a second now and then
 * @param comparing how long a follower pauses between two looks whether its database is the leader's
 * @param encryption of documents in the database and in backups
 */
public record StoreOptions(
        int batchMax,
        int queueMax,
        int ringEvents,
        long ringBytes,
        int watchBuffer,
        long objectBytes,
        HistoryRetention retention,
        long partitionWidth,
        Duration socketTimeout,
        Duration probeDeadline,
        Duration patience,
        Duration comparing,
        DocumentEncryption encryption) {

    public static StoreOptions defaults() {
        return new StoreOptions(
                256,
                10_000,
                100_000,
                Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 12),
                10_000,
                objectBytesOf(Runtime.getRuntime().maxMemory()),
                new HistoryRetention(Duration.ofDays(7), 100_000, 2L << 30),
                50_000,
                Duration.ofSeconds(30),
                Duration.ofSeconds(3),
                Duration.ofMillis(650),
                Duration.ofSeconds(20),
                DocumentEncryption.NONE);
    }

    /** Half of the heap, or less if it is under 512 MiB: the server itself needs a fixed amount. */
    private static long objectBytesOf(long heap) {
        return Math.min(heap / 2, Math.max(heap / 8, (heap - (192L << 20)) * 4 / 5));
    }

    public StoreOptions withRing(int events, long bytes) {
        return new StoreOptions(
                batchMax,
                queueMax,
                events,
                bytes,
                watchBuffer,
                objectBytes,
                retention,
                partitionWidth,
                socketTimeout,
                probeDeadline,
                patience,
                comparing,
                encryption);
    }

    public StoreOptions withWatchBuffer(int events) {
        return new StoreOptions(
                batchMax,
                queueMax,
                ringEvents,
                ringBytes,
                events,
                objectBytes,
                retention,
                partitionWidth,
                socketTimeout,
                probeDeadline,
                patience,
                comparing,
                encryption);
    }

    public StoreOptions withObjectBytes(long bytes) {
        return new StoreOptions(
                batchMax,
                queueMax,
                ringEvents,
                ringBytes,
                watchBuffer,
                bytes,
                retention,
                partitionWidth,
                socketTimeout,
                probeDeadline,
                patience,
                comparing,
                encryption);
    }

    public StoreOptions withHistory(Duration age, long events, long newPartitionWidth) {
        return withHistory(new HistoryRetention(age, events, retention.bytes()), newPartitionWidth);
    }

    public StoreOptions withHistoryUpTo(Duration age, long bytes) {
        return withHistory(new HistoryRetention(age, retention.events(), bytes), partitionWidth);
    }

    private StoreOptions withHistory(HistoryRetention newRetention, long newPartitionWidth) {
        return new StoreOptions(
                batchMax,
                queueMax,
                ringEvents,
                ringBytes,
                watchBuffer,
                objectBytes,
                newRetention,
                newPartitionWidth,
                socketTimeout,
                probeDeadline,
                patience,
                comparing,
                encryption);
    }

    /** For how long another master, or a database that only is slow, is not taken for dead; and the pause between comparisons. */
    public StoreOptions withPatience(Duration newPatience, Duration pause) {
        return new StoreOptions(
                batchMax,
                queueMax,
                ringEvents,
                ringBytes,
                watchBuffer,
                objectBytes,
                retention,
                partitionWidth,
                socketTimeout,
                newPatience,
                newPatience,
                pause,
                encryption);
    }

    public StoreOptions withEncryption(EncryptionConfiguration configuration) {
        return new StoreOptions(
                batchMax,
                queueMax,
                ringEvents,
                ringBytes,
                watchBuffer,
                objectBytes,
                retention,
                partitionWidth,
                socketTimeout,
                probeDeadline,
                patience,
                comparing,
                new DocumentEncryption(configuration));
    }
}
