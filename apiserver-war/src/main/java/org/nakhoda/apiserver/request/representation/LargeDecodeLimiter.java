package org.nakhoda.apiserver.request.representation;

import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Limits how many readers hold the tree of a large document at a time: a tree takes up to thirty times the room of its text. */
final class LargeDecodeLimiter {
    private static final int LARGE_BYTES = 64 << 10;

    /** One for each 512 MiB of heap. */
    private static final Semaphore PERMITS =
            new Semaphore((int) Math.min(64, Math.max(1, Runtime.getRuntime().maxMemory() >> 29)), true);

    private LargeDecodeLimiter() {}

    /** @param transform must neither wait for I/O nor call this method, and its result must not hold the tree */
    static <T> T apply(byte[] json, Function<byte[], T> transform) {
        if (json.length < LARGE_BYTES) {
            return transform.apply(json);
        }
        PERMITS.acquireUninterruptibly();
        try {
            return transform.apply(json);
        } finally {
            PERMITS.release();
        }
    }
}
