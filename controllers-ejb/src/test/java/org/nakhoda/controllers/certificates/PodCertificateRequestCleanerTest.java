package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequestBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.pod.PodFixtures;

class PodCertificateRequestCleanerTest {
    private final LaggingApiServer api = new LaggingApiServer();

    @Test
    void a_request_is_deleted_after_fifteen_minutes() {
        for (int minutes : List.of(14, 16)) {
            api.put(new PodCertificateRequestBuilder()
                    .withNewMetadata()
                    .withNamespace("shop")
                    .withName("age-" + minutes)
                    .withUid("uid-" + minutes)
                    .withCreationTimestamp(
                            PodFixtures.NOON.minus(Duration.ofMinutes(minutes)).toString())
                    .endMetadata()
                    .build());
        }

        api.start(PodCertificateRequestCleaner.runner(api.context()));

        assertThat(api.writes())
                .singleElement()
                .asString()
                .startsWith("DELETE ")
                .endsWith("/age-16");
    }
}
