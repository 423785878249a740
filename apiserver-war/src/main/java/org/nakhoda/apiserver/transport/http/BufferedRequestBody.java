package org.nakhoda.apiserver.transport.http;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;

/** Collects the body of a request that this server handles itself. Its memory grows with what has come, whatever was announced. */
public final class BufferedRequestBody {
    /** Kubernetes' own. */
    public static final int LIMIT = 3 * 1024 * 1024;

    /** How much of a body that is too large is read all the same: many a client reads no answer while it is sending. */
    private static final long MOST_DISCARDED = 64L * 1024 * 1024;

    private static final byte[] NONE = {};

    private byte[] bytes = NONE;
    private long size;

    /** @return whether to go on reading */
    public boolean add(ByteBuffer piece) {
        int at = (int) size;
        size += piece.remaining();
        if (isTooLarge()) {
            bytes = NONE;
            return size < MOST_DISCARDED;
        }
        if (size > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(LIMIT, Math.max(size, 2L * bytes.length)));
        }
        piece.get(bytes, at, piece.remaining());
        return true;
    }

    public boolean isTooLarge() {
        return size > LIMIT;
    }

    public int memory() {
        return bytes.length;
    }

    /** Of one that is not too large. */
    public byte[] bytes() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, (int) size);
    }

    public static ApiException tooLarge() {
        return ApiException.of(
                Reason.REQUEST_ENTITY_TOO_LARGE, "Request entity too large: limit is " + LIMIT + " bytes");
    }
}
