package org.nakhoda.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;

class LocalPodsTest {
    private final LocalPods local = new LocalPods();

    @Test
    void a_new_pod_may_start_once_rules_that_know_its_address_are_applied() {
        NetworkPod pod = pod("web", "10.244.0.5");
        List<NetworkPod> earlier = local.among(List.of());
        local.put(pod);

        assertThat(local.cover(earlier)).isEmpty();
        assertThat(local.isCovered("web")).isFalse();
        assertThat(local.cover(local.among(List.of()))).containsExactly("web");
        assertThat(local.isCovered("web")).isTrue();
        assertThat(local.cover(local.among(List.of()))).as("told once").isEmpty();
    }

    @Test
    void a_pod_with_a_new_address_waits_again() {
        local.put(pod("web", "10.244.0.5"));
        local.cover(local.among(List.of()));

        assertThat(local.put(pod("web", "10.244.0.5"))).isFalse();
        assertThat(local.isCovered("web")).isTrue();
        assertThat(local.put(pod("web", "10.244.0.6"))).isTrue();
        assertThat(local.isCovered("web")).isFalse();
    }

    @Test
    void an_address_belongs_to_the_pod_that_got_it_last() {
        local.put(pod("old", "10.244.0.5"));
        local.put(pod("new", "10.244.0.5"));

        assertThat(local.among(List.of(pod("old", "10.244.0.5"), pod("far", "10.244.1.5"))))
                .extracting(NetworkPod::uid)
                .containsExactlyInAnyOrder("new", "far");
    }

    @Test
    void labels_are_those_that_the_cluster_shows_now() {
        local.put(pod("web", "10.244.0.5"));
        NetworkPod relabelled = new NetworkPod("web", "shop", "here", Map.of("tier", "front"), List.of(), Set.of());

        assertThat(local.among(List.of(relabelled))).singleElement().satisfies(pod -> {
            assertThat(pod.labels()).containsEntry("tier", "front");
            assertThat(pod.addresses()).containsExactly(IpAddress.parse("10.244.0.5"));
        });
    }

    private static NetworkPod pod(String uid, String address) {
        return new NetworkPod(uid, "shop", "here", Map.of(), List.of(IpAddress.parse(address)), Set.of());
    }
}
