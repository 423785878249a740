package org.nakhoda.node.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class PodResourceSizesTest {
    private final Pod pod = new KubernetesSerialization().unmarshal("""
            apiVersion: v1
            kind: Pod
            spec:
              containers:
              - {name: a, resources: {requests: {cpu: 100m}, limits: {cpu: 200m, memory: 1Gi}}}
              - {name: b, resources: {requests: {cpu: 50m}, limits: {cpu: 100m}}}
            status: {resources: {requests: {cpu: 150m}, limits: {cpu: 300m}}}
            """, Pod.class);

    @Test
    void the_total_has_a_limit_only_where_every_container_has_one() {
        assertThat(PodResourceSizes.total(pod)).isEqualTo(pod.getStatus().getResources());
    }

    @Test
    void a_restarted_agent_does_not_take_the_total_for_pod_level_resources() {
        assertThat(PodResourceSizes.reportedIn(pod).areThoseOf(pod)).isTrue();
    }
}
