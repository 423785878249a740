package org.nakhoda.node.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.resourcemanager.NodeResourceManager;

class PodResourceAllocationsTest {
    private final List<String> woken = new ArrayList<>();
    private final PodResourceAllocations node = new PodResourceAllocations(
            () -> ResourceList.of("cpu", Quantity.of(4)), woken::add, new NodeResourceManager() {});

    private static Pod pod(String uid, int cpus, int priority, String status) {
        String yaml =
                "{metadata: {uid: %s}, spec: {priority: %d, containers: [{name: c, resources: {requests: {cpu: '%d'}}}]}, status: {%s}}";
        return ClientSerialization.lean()
                .unmarshal(
                        Yaml.parse(yaml.formatted(uid, priority, cpus, status)).toString(), Pod.class);
    }

    private long has(Pod pod) {
        return PodResourceRequirements.of(node.settle(pod).granted().getSpec())
                .requests()
                .get("cpu")
                .value();
    }

    private long has(String uid, int wanted) {
        return has(pod(uid, wanted, 0, ""));
    }

    @Test
    void a_pod_grows_while_there_is_room_and_else_when_another_shrinks() {
        has("a", 1);
        has("b", 2);
        assertThat(has("a", 2)).isEqualTo(2);

        assertThat(node.settle(pod("a", 3, 0, "")).pending())
                .contains(new PodResourceAllocations.Pending(
                        false, "Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000"));
        assertThat(has("a", 3)).isEqualTo(2);

        assertThat(has("b", 1)).isEqualTo(1);
        assertThat(woken).containsExactly("a");
        assertThat(has("a", 3)).isEqualTo(3);
    }

    @Test
    void more_than_the_node_has_is_infeasible_until_the_wish_is_taken_back() {
        has("a", 1);

        assertThat(node.settle(pod("a", 5, 0, "")).pending())
                .hasValueSatisfying(why -> assertThat(why.infeasible()).isTrue());
        assertThat(node.settle(pod("a", 1, 0, "")).pending()).isEmpty();
    }

    private static Pod sizedAsAWhole(int cpus, String status) {
        String yaml = "{metadata: {uid: w}, spec: {resources: {requests: {cpu: '%d'}, limits: {cpu: '%1$d'}},"
                + " containers: [{name: c}]}, status: {%s}}";
        return ClientSerialization.lean()
                .unmarshal(Yaml.parse(yaml.formatted(cpus, status)).toString(), Pod.class);
    }

    @Test
    void the_size_of_a_pod_as_a_whole_waits_for_room_too_and_is_known_after_a_restart() {
        has("other", 2);
        String reported = "resources: {requests: {cpu: '1'}, limits: {cpu: '1'}}";

        assertThat(has(sizedAsAWhole(3, reported))).isEqualTo(1);
        node.release("other");
        assertThat(has(sizedAsAWhole(3, reported))).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"0, b", "7, a"})
    void room_goes_to_the_higher_priority_and_else_to_who_has_waited_longer(int priority, String first) {
        has(pod("a", 1, priority, ""));
        has("b", 1);
        has("leaving", 1);
        has("staying", 1);
        has("b", 2);
        has(pod("a", 2, priority, ""));

        node.release("leaving");

        assertThat(woken).containsExactly(first);
    }

    @Test
    void a_new_agent_takes_what_was_granted_from_the_status() {
        has("other", 2);

        assertThat(has(pod("a", 3, 0, "containerStatuses: [{name: c, resources: {requests: {cpu: '1'}}}]")))
                .isEqualTo(1);
    }
}
