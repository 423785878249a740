package org.nakhoda.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.event.EventRecorder;

class EventRecorderTest {
    @Test
    void a_repeated_event_is_counted_without_permission_to_read_events() {
        List<String> writes = new ArrayList<>();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .withName("web")
                .withUid("1")
                .endMetadata()
                .build();
        try (KubernetesClient client = new LoopbackHttpClient(request -> {
                    if (request.method().equals("GET")) {
                        return new LoopbackHttpClient.Answer(403, "{}");
                    }
                    String body = LoopbackHttpClient.content(request);
                    writes.add(request.method() + " count="
                            + Json.parse(body).path("count").asInt());
                    return new LoopbackHttpClient.Answer(200, body);
                })
                .client()) {
            EventRecorder recorder =
                    new EventRecorder(client, "job-controller", "", Runnable::run, InstantSource.system());

            for (int i = 0; i < 3; i++) {
                recorder.warning(pod, "FailedCreate", "exceeded quota");
            }
        }

        assertThat(writes).containsExactly("POST count=1", "PATCH count=2", "PATCH count=3");
    }
}
