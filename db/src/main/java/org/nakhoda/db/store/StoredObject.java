package org.nakhoda.db.store;

import java.util.Map;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;

/**
 * An object as it is stored. Immutable; {@code json} is shared by all readers and must not be written to.
 *
 * @param json the whole object in its storage version, UTF-8, resourceVersion included: ready to be sent
 * @param fields the selectable fields beyond name and namespace, by path
 * @param cacheBytes the estimated heap use of the decoded copies that the scheduler and the controllers make of it
 */
@SuppressWarnings("ArrayRecordComponent") // encoded once, sent as it is; never compared
public record StoredObject(
        ResourceKey key,
        String uid,
        Revision revision,
        byte[] json,
        Map<String, String> labels,
        Map<String, String> fields,
        long cacheBytes) {

    /** An object that no cache decodes. */
    public StoredObject(
            ResourceKey key,
            String uid,
            Revision revision,
            byte[] json,
            Map<String, String> labels,
            Map<String, String> fields) {
        this(key, uid, revision, json, labels, fields, 0);
    }

    /** Estimated heap use in bytes. Short labels take many times more room in a map than in the document. */
    public long heapBytes() {
        return heapBytes(json, labels, fields);
    }

    static long heapBytes(byte[] json, Map<String, String> labels, Map<String, String> fields) {
        return json.length + 300L + 100L * labels.size() + 50L * fields.size();
    }
}
