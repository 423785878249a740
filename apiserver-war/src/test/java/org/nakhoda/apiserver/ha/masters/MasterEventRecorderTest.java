package org.nakhoda.apiserver.ha.masters;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.db.membership.MasterAdministration.Happening;

@Timeout(30)
class MasterEventRecorderTest {
    private static final Happening ROLLBACK = new Happening("DatabaseRolledBack", "It went back", "m1", true);

    private final MemoryStore store = new MemoryStore();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger requests = new AtomicInteger();
    private final CountDownLatch stored = new CountDownLatch(1);
    private final MasterEventRecorder events = new MasterEventRecorder(
            store, new LoopbackClient(this::create), InstantSource.fixed(Instant.EPOCH), Runnable::run, timer);
    private int failingRequests;

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void an_event_whose_write_fails_is_written_later() throws InterruptedException {
        failingRequests = 1;

        events.happened(ROLLBACK);

        stored.await();
        assertThat(requests).hasValue(2);
    }

    @Test
    void an_event_that_exists_is_not_written_again() {
        events.happened(ROLLBACK);
        events.happened(ROLLBACK);

        assertThat(requests).hasValue(1);
    }

    private ApiResponse create(ApiRequest request) {
        if (requests.incrementAndGet() <= failingRequests) {
            return ApiResponse.json(503, Json.object());
        }
        store.put("", "events", new String(request.body(), StandardCharsets.UTF_8));
        stored.countDown();
        return ApiResponse.json(201, Json.object());
    }
}
