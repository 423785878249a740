package org.nakhoda.apiserver.registry;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nakhoda.api.json.DecodedHeapEstimate;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;

/**
 * Bounds the heap that concurrent writes of large objects use for their trees. Flow control counts requests, whatever their size.
 * Large writes wait here in the order of their arrival; ordinary ones never wait.
 */
final class WriteMemoryBudget {
    /** The body and the stored object are copied by patching, field management and admission. */
    private static final int COPIES = 4;

    /** YAML and protobuf cannot be measured before decoding: this is their decoded size per byte in a dense document. */
    private static final int UNMEASURED_FACTOR = 60;

    /** A write whose body and stored object are shorter than this together is not measured. */
    private static final int SHORT_BYTES = 16 << 10;

    private static final long ORDINARY_DECODED_BYTES = 512 << 10;

    private final int capacityKib;
    private final Semaphore freeKib;
    private final Duration timeout;

    WriteMemoryBudget(long bytes, Duration timeout) {
        this.capacityKib = (int) (bytes >> 10);
        this.freeKib = new Semaphore(capacityKib, true);
        this.timeout = timeout;
    }

    /**
     * A write that needs more than the whole budget runs alone.
     *
     * @param stored the object that the write decodes; empty if there is none
     * @throws ApiException REQUEST_ENTITY_TOO_LARGE, or TOO_MANY_REQUESTS after the timeout
     */
    <T> T run(byte[] body, byte[] stored, Supplier<T> write) {
        long decoded = body.length + stored.length < SHORT_BYTES ? 0 : measure(body) + DecodedHeapEstimate.of(stored);
        if (decoded < ORDINARY_DECODED_BYTES) {
            return write.get();
        }
        int kib = (int) Math.min(capacityKib, (decoded * COPIES) >> 10);
        acquire(kib);
        try {
            return write.get();
        } finally {
            freeKib.release(kib);
        }
    }

    private static long measure(byte[] body) {
        OptionalLong json = DecodedHeapEstimate.ifJson(body);
        json.ifPresent(ObjectSizeLimits::checkBody);
        return json.orElse((long) UNMEASURED_FACTOR * body.length);
    }

    private void acquire(int kib) {
        try {
            if (freeKib.tryAcquire(kib, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw ApiException.tryAgain(
                Reason.TOO_MANY_REQUESTS, "too many large objects are being written; try again", 1, "");
    }
}
