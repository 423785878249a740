package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.queue.ObjectName;

/**
 * Which statuses a controller has written that its cache does not show yet. Who decides by an older one does again what is
 * done, and tells it twice.
 */
public final class StatusExpectations {
    private final Map<ObjectName, Long> written = new ConcurrentHashMap<>();

    private static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    /** @param object as the server has answered it */
    public void wrote(HasMetadata object) {
        written.put(ObjectName.of(object), version(object));
    }

    /** Whether an object in the cache is as new as what was written last; if not, its next change is on the way. */
    public boolean areSeenIn(HasMetadata cached) {
        return version(cached) >= written.getOrDefault(ObjectName.of(cached), 0L);
    }

    /** To be called when the object is gone. */
    public void forget(ObjectName object) {
        written.remove(object);
    }
}
