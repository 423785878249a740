package org.nakhoda.scheduler.cycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.snapshot.NodeAttributes;

/**
 * Clusters in which random things happen, held against {@link ReferenceScheduler}. The clock stands still, so a pod that is not woken by the
 * event that helps it stays pending, and is found. {@code -Dclusters=N} tries more.
 */
class RandomClustersTest {
    private static final int CHANGES = 60;

    private final SchedulerTestHarness stage = new SchedulerTestHarness();
    private final ReferenceScheduler judge = new ReferenceScheduler(stage.nodes.values(), stage.pods.values());
    private Random random;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("clusters", 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void no_pod_goes_where_a_rule_forbids_it_and_none_waits_that_could_run(int seed) {
        random = new Random(seed);
        stage.judge = (pod, node) -> assertThat(judge.allows(pod, stage.nodes.get(node)))
                .as("%s on %s", pod, node)
                .isTrue();
        for (int change = 0; change < CHANGES; change++) {
            change("p" + change);
            // victims take their time, or go at once
            while (!stage.victims.isEmpty() && random.nextInt(3) > 0) {
                assertThat(stage.pods.get(stage.victims.get(0)).getSpec().getPriority())
                        .as("of a victim")
                        .isLessThan(2);
                stage.delete(stage.victims.get(0));
            }
            if (stage.victims.isEmpty()) {
                requireNoPodWaitsInVain();
            }
        }
        assertThat(stage.pods.keySet()).anyMatch(pod -> stage.where(pod) != null);
    }

    private void requireNoPodWaitsInVain() {
        for (Pod pod : stage.pods.values()) {
            if (pod.getSpec().getNodeName() == null) {
                assertThat(stage.nodes.values()).as("nodes for %s", pod).noneMatch(node -> judge.allows(pod, node));
            }
        }
    }

    private void change(String name) {
        int what = random.nextInt(20);
        String node = "n" + random.nextInt(6);
        Pod some =
                stage.pods.isEmpty() ? null : List.copyOf(stage.pods.values()).get(random.nextInt(stage.pods.size()));
        if (what < 5 || stage.nodes.isEmpty()) {
            stage.node(
                    node,
                    labels(sometimes(80, "zone: z" + random.nextInt(3))),
                    spec(sometimes(15, "taints: [{key: k, effect: NoSchedule}]")),
                    spec(sometimes(10, "unschedulable: true")),
                    "status: {allocatable: {cpu: " + (4 + 2 * Integer.parseInt(node.substring(1))) + "}}");
        } else if (what == 5 && stage.nodes.containsKey(node)) {
            stage.removeNode(node);
        } else if (what < 8 && some != null) {
            stage.delete(some.getMetadata().getName());
        } else if (what == 8 && some != null) {
            stage.pod(new PodBuilder(some)
                    .editMetadata()
                    .addToLabels("app", app())
                    .endMetadata()
                    .build());
        } else {
            newPod(name);
        }
    }

    private void newPod(String name) {
        stage.pod(
                name,
                "metadata: {namespace: " + oneOf("one", "one", "two") + "}",
                labels("app: " + app()),
                spec("priority: " + oneOf("0", "0", "1", "2")),
                spec("containers: [{name: c, resources: {requests: {cpu: %d}}, %s}]"
                        .formatted(1 + random.nextInt(3), sometimes(10, "ports: [{hostPort: 80}]"))),
                spec(sometimes(15, "nodeSelector: {zone: z" + random.nextInt(3) + "}")),
                spec(sometimes(30, "tolerations: [{key: k, operator: Exists}]")),
                spec("affinity: {podAffinity: %s, podAntiAffinity: %s}".formatted(terms(15), terms(15))),
                spec("topologySpreadConstraints: [%s %s]"
                        .formatted(sometimes(30, spread("zone")), sometimes(15, spread(NodeAttributes.HOSTNAME)))));
    }

    private String terms(int percent) {
        Supplier<String> term = () -> "{labelSelector: {matchLabels: {app: %s}}, topologyKey: %s, %s},"
                .formatted(app(), oneOf("zone", NodeAttributes.HOSTNAME), sometimes(30, "namespaceSelector: {}"));
        return "{requiredDuringSchedulingIgnoredDuringExecution: [%s %s]}"
                .formatted(sometimes(percent, term.get()), sometimes(percent / 3, term.get()));
    }

    private String spread(String key) {
        return "{topologyKey: %s, maxSkew: %s, minDomains: %s, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: %s}}, nodeAffinityPolicy: %s, nodeTaintsPolicy: %s},"
                .formatted(
                        key,
                        oneOf("1", "1", "2"),
                        oneOf("1", "1", "3"),
                        app(),
                        oneOf("Honor", "Ignore"),
                        oneOf("Honor", "Ignore"));
    }

    private String app() {
        return oneOf("web", "db", "cache");
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String sometimes(int percent, String text) {
        return random.nextInt(100) < percent ? text : "";
    }
}
