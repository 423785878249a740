package org.nakhoda.node.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;

class AdvertisedResourcesTest {
    private static NodeStatus status(String yaml) {
        return new KubernetesSerialization().unmarshal(yaml, NodeStatus.class);
    }

    @Test
    void allocatable_follows_the_capacity_of_resources_that_the_agent_does_not_report() {
        NodeStatus stored = status("""
                capacity: {cpu: 2, example.com/gpu: 4, example.com/new: 1k, example.com/more: 2, example.com/same: 1}
                allocatable: {cpu: 1, example.com/gpu: 3, example.com/gone: 1, example.com/more: 1, example.com/same: 1}
                """);

        assertThat(AdvertisedResources.allocatablePatch(stored, status("capacity: {cpu: 2, example.com/gpu: 4}")))
                .isEqualTo(Json.parse(
                        "{\"example.com/new\": \"1k\", \"example.com/more\": \"2\", \"example.com/gone\": null}"));
    }
}
