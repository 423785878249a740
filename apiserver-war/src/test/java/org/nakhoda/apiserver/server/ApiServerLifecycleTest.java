package org.nakhoda.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.discovery.Requests.get;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiServerLifecycleTest {
    private final ApiServerLifecycle master = new ApiServerLifecycle();

    @AfterEach
    void stop() {
        master.stop();
    }

    @Test
    void whoStillWaitsForTheOtherMastersLivesAndIsNotReady() {
        // given a master that has no store yet
        // then nobody ends it, nor sends it anything
        assertThat(master.handle(get("/livez")).status()).isEqualTo(200);
        assertThat(master.handle(get("/readyz")).status()).isEqualTo(503);
        assertThat(master.handle(get("/api/v1/pods")).status()).isEqualTo(503);
    }

    @Test
    void whoHasStoppedDoesNotLive() {
        master.stop();
        assertThat(master.handle(get("/livez")).status()).isEqualTo(503);
    }
}
