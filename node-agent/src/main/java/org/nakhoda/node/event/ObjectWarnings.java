package org.nakhoda.node.event;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.queue.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a warning Event when the node cannot use an object, once for as long as the problem stays the same. Thread-safe. */
public final class ObjectWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectWarnings.class);

    private final EventRecorder recorder;
    private final String reason;
    private final Map<String, String> reported = new ConcurrentHashMap<>();

    /** @param message names the field, and never repeats its value, which is untrusted */
    public record Warning(HasMetadata object, String message) {
        private String key() {
            return object.getMetadata().getNamespace() + "/"
                    + object.getMetadata().getName();
        }
    }

    /** @param reason of the Events, which are about objects of one kind */
    public ObjectWarnings(EventRecorder recorder, String reason) {
        this.recorder = recorder;
        this.reason = reason;
    }

    /**
     * @param key {@code namespace/name}
     * @param warning empty if the object is valid now, or deleted
     */
    public void set(String key, Optional<Warning> warning) {
        if (warning.isEmpty()) {
            reported.remove(key);
            return;
        }
        HasMetadata object = warning.get().object();
        String message = warning.get().message();
        String identity = object.getMetadata().getUid() + message;
        if (!identity.equals(reported.put(key, identity))) {
            LOG.warn("{} {}: {}", object.getKind(), ObjectName.of(object), message);
            recorder.warning(object, reason, message);
        }
    }

    /** Objects that are not among these are valid now. */
    public void setAll(Collection<Warning> warnings) {
        Map<String, Warning> first = new HashMap<>();
        warnings.forEach(warning -> first.putIfAbsent(warning.key(), warning));
        reported.keySet().retainAll(first.keySet());
        first.forEach((key, warning) -> set(key, Optional.of(warning)));
    }
}
