package org.nakhoda.apiserver.registry;

import org.nakhoda.api.json.DecodedHeapEstimate;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.db.store.EncodedDocument;
import tools.jackson.databind.JsonNode;

/** The largest request body and the largest stored object, measured by the heap that they take when decoded. */
final class ObjectSizeLimits {
    /** Some 200,000 JSON objects, or a million scalars. */
    static final long MAX_DECODED_BODY = 48L << 20;

    /** More than a body, because defaults and managed fields are added. */
    private static final long MAX_DECODED_OBJECT = 64L << 20;

    private static final int MAX_OBJECT_BYTES = 8 << 20;

    /** A shorter document cannot reach a limit, and need not be measured. */
    private static final int ALWAYS_SMALL = 256 << 10;

    private ObjectSizeLimits() {}

    /** @throws ApiException REQUEST_ENTITY_TOO_LARGE */
    static void checkBody(long decodedSize) {
        if (decodedSize > MAX_DECODED_BODY) {
            throw tooManyValues("the request body", decodedSize, MAX_DECODED_BODY);
        }
    }

    /** For YAML and protobuf, which can be measured only after decoding. */
    static <T extends JsonNode> T checkBody(byte[] body, T decoded) {
        if (body.length > ALWAYS_SMALL) {
            checkBody(DecodedHeapEstimate.of(decoded));
        }
        return decoded;
    }

    /**
     * Patches can enlarge an object step by step. An object that an earlier release stored above a limit may change, but not grow.
     *
     * @param before the stored object that is replaced; empty for a creation
     * @throws ApiException REQUEST_ENTITY_TOO_LARGE
     */
    static void checkObject(EncodedDocument document, byte[] before) {
        byte[] json = document.json();
        if (json.length <= ALWAYS_SMALL) {
            return;
        }
        if (json.length > MAX_OBJECT_BYTES && json.length > before.length) {
            throw ApiException.of(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "the object would have " + json.length + " bytes with its managed fields, and the limit is "
                            + MAX_OBJECT_BYTES + "; split it into several objects");
        }
        long decoded = DecodedHeapEstimate.of(json);
        if (decoded > MAX_DECODED_OBJECT && decoded > DecodedHeapEstimate.of(before)) {
            throw tooManyValues("the object with its managed fields", decoded, MAX_DECODED_OBJECT);
        }
    }

    private static ApiException tooManyValues(String what, long size, long limit) {
        return ApiException.of(
                Reason.REQUEST_ENTITY_TOO_LARGE,
                what + " has too many fields and list items: decoded, it takes about " + (size >> 20)
                        + " MiB, and the limit is " + (limit >> 20) + " MiB; split it into several objects");
    }
}
