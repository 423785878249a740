package org.nakhoda.apiserver.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.db.store.StoredObject;

class EventCleanerTest {
    private static StoredObject event(String namespace, long revision) {
        ResourceKey key = new ResourceKey(GroupResource.core("events"), namespace, "e" + revision);
        return new StoredObject(key, "uid", new Revision(revision), new byte[700], Map.of(), Map.of());
    }

    @Test
    void an_event_is_deleted_an_hour_after_its_last_write() {
        TestClient admin = SharedApiServer.admin();
        String namespace = SharedApiServer.namespace();
        String events = "/api/v1/namespaces/" + namespace + "/events";
        for (String name : List.of("once", "repeated")) {
            admin.post(
                            events,
                            "{metadata: {name: %s}, involvedObject: {kind: Pod, name: p, namespace: %s}}"
                                    .formatted(name, namespace))
                    .expect(201);
        }
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        EventCleaner cleaner = new EventCleaner(SharedApiServer.server().store(), now::get, Runnable::run, null);
        cleaner.clean();

        now.set(Instant.EPOCH.plus(Duration.ofMinutes(59)));
        admin.merge(events + "/repeated", "{count: 2}").expect(200);
        cleaner.clean();
        admin.get(events + "/once").expect(200);

        now.set(Instant.EPOCH.plus(Duration.ofMinutes(60)));
        cleaner.clean();
        admin.get(events + "/once").expect(404);
        admin.get(events + "/repeated").expect(200);
    }

    @Test
    void a_flood_of_events_removes_only_its_own_oldest() {
        List<StoredObject> events =
                List.of(event("quiet", 1), event("loud", 5), event("loud", 2), event("loud", 4), event("loud", 3));

        assertThat(EventCleaner.surplus(events, Revision.NONE, 3 * events.get(0).heapBytes()))
                .extracting(event -> event.key().name())
                .containsExactly("e2", "e3");
    }
}
