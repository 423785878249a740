package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** A team without a quota asks for pods that would fill the smallest default heap ten times. The master keeps running, and starts again. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargePodsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    /** The Service and the budget make their controllers decode all pods of the namespace at once. */
    private static final String WORKLOAD = """
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "s"}, "spec": {"selector": {"a": "b"}, "ports": [{"port": 80}]}}
            {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "b"},
             "spec": {"selector": {"matchLabels": {"a": "b"}}, "minAvailable": 1}}
            {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "r"}, "spec": {"replicas": 2600,
             "selector": {"matchLabels": {"a": "b"}}, "template": {"metadata": {"labels": {"a": "b"}}, "spec": {%s}}}}
            """;

    private TestCluster cluster;
    private Kubectl kubectl;

    @BeforeAll
    void start() {
        cluster = TestCluster.prepare("nakhoda-large", "172.31.239.1");
        up();
        kubectl = cluster.kubectl();
    }

    private void up() {
        cluster.nakhoda("up", "--control-plane-only", "--master-heap", "768m").orFail();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    static Stream<Named<String>> podSpecs() {
        byte[] random = new byte[750_000];
        new Random(1).nextBytes(random);
        String container = "\"containers\": [{\"name\": \"c\", \"image\": \"i\", \"args\": [\"%s\"]}]";
        String toleration = "{\"operator\": \"Exists\"}";
        return Stream.of(
                Named.of(
                        "a megabyte of random text",
                        container.formatted(Base64.getEncoder().encodeToString(random))),
                Named.of(
                        "20,000 tolerations",
                        container.formatted("a") + ", \"tolerations\": [" + (toleration + ",").repeat(19_999)
                                + toleration + "]"));
    }

    @ParameterizedTest
    @MethodSource("podSpecs")
    void the_namespace_is_stopped_before_the_heap_is_full(String podSpec) {
        long master = cluster.pid("run/master.pid");
        String namespace = cluster.newNamespace("large");
        eventually(() -> kubectl.ok("-n %s get serviceaccount default", namespace));

        kubectl.withInput(WORKLOAD.formatted(podSpec), "-n", namespace, "create", "-f", "-")
                .orFail();

        within(PATIENCE, () -> assertThat(
                        kubectl.ok("-n %s get events --field-selector reason=FailedCreate", namespace))
                .contains("memory for objects is nearly full"));
        kubectl.ok("-n %s create configmap before-restart", cluster.newNamespace("other"));
        assertThat(ProcessHandle.of(master)).isPresent();

        cluster.nakhoda("down").orFail();
        up();
        long restarted = cluster.pid("run/master.pid");
        kubectl.ok("delete --wait=false namespace %s", namespace);

        within(PATIENCE, () -> assertThat(kubectl.ok("get namespaces -o name")).doesNotContain(namespace));
        assertThat(ProcessHandle.of(restarted)).isPresent();
    }
}
