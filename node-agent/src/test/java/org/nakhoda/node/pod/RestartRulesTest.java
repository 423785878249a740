package org.nakhoda.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.runtime.RuntimeFixtures.T0;
import static org.nakhoda.node.runtime.RuntimeFixtures.exited;
import static org.nakhoda.node.runtime.RuntimeFixtures.running;
import static org.nakhoda.node.runtime.RuntimeFixtures.runtime;
import static org.nakhoda.node.spec.PodFixtures.container;
import static org.nakhoda.node.spec.PodFixtures.pod;
import static org.nakhoda.node.spec.PodFixtures.sidecar;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.probe.FixedProbeResults;
import org.nakhoda.node.runtime.PodRestartRound;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.runtime.RuntimeContainer.State;
import org.nakhoda.node.runtime.RuntimeFixtures;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.status.PodStatusGenerator;
import org.nakhoda.node.status.PodStatusInputs;

/** What is done, and what is said, when a container ends that has {@code restartPolicyRules}. */
class RestartRulesTest {
    private static final Instant NOW = T0.plusSeconds(1000);
    private static final String ALL = "RestartAllContainers";

    private final Pod pod = pod(
            "Never",
            List.of(container("i"), ruled(sidecar("s"), ALL, "NotIn", 0)),
            List.of(ruled(container("a"), ALL, "In", 42), container("b")));

    private static Container ruled(Container container, String action, String operator, int code) {
        return new ContainerBuilder(container)
                .withRestartPolicy(Objects.requireNonNullElse(container.getRestartPolicy(), "Never"))
                .addNewRestartPolicyRule()
                .withAction(action)
                .withNewExitCodes()
                .withOperator(operator)
                .withValues(code)
                .endExitCodes()
                .endRestartPolicyRule()
                .build();
    }

    private static RuntimeContainer second(String name, State state, int code) {
        return RuntimeFixtures.container(name, 1, state, code, Map.of(RuntimeLabels.ROUND, "1"));
    }

    /** The first round has ended by the exit of {@code a}. */
    private static PodRuntimeState afterTheFirst(RuntimeContainer... more) {
        return runtime(Stream.concat(
                        Stream.of(exited("i", 0), exited("s", 137), exited("a", 42), exited("b", 137)), Stream.of(more))
                .toArray(RuntimeContainer[]::new));
    }

    private static PodPlan plan(Pod pod, PodRuntimeState runtime) {
        return PodPlan.of(pod, runtime, FixedProbeResults.GOOD, ended -> NOW, NOW);
    }

    private static List<String> starts(Pod pod, PodRuntimeState runtime) {
        return plan(pod, runtime).starts().stream().map(Container::getName).toList();
    }

    private static PodStatus status(Pod pod, PodRuntimeState runtime, boolean terminal) {
        List<String> addresses = List.of("10.0.0.1");
        return PodStatusGenerator.of(new PodStatusInputs(
                pod,
                runtime,
                FixedProbeResults.GOOD,
                addresses,
                addresses,
                Map.of(),
                Optional.empty(),
                terminal,
                "containerd",
                ended -> "",
                NOW));
    }

    private static List<String> holding(PodStatus status) {
        return status.getConditions().stream()
                .filter(one -> one.getStatus().equals("True"))
                .map(PodCondition::getType)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"In, 42, true", "In, 1, false", "In, 0, false", "NotIn, 42, false", "NotIn, 0, true"})
    void a_rule_that_names_the_exit_code_goes_before_the_policy(String operator, int code, boolean again) {
        Pod single = pod(ruled(container("a"), "Restart", operator, 42));

        assertThat(starts(single, runtime(exited("a", code)))).hasSize(again ? 1 : 0);
        assertThat(plan(single, runtime(exited("a", code))).finished()).isEqualTo(!again);
    }

    @Test
    void the_first_rule_that_fits_counts() {
        Pod both = pod(ruled(ruled(container("a"), "Restart", "In", 1), ALL, "NotIn", 0), container("b"));

        assertThat(starts(both, runtime(exited("a", 1), running("b")))).containsExactly("a");
        assertThat(plan(both, runtime(exited("a", 2), running("b"))).stops()).hasSize(1);
    }

    @Test
    void an_init_container_that_is_to_run_again_does_not_fail_its_pod() {
        Pod patient = pod("Never", List.of(ruled(container("i"), "Restart", "In", 42)), List.of(container("a")));

        assertThat(status(patient, runtime(exited("i", 42)), false).getPhase()).isEqualTo("Pending");
        assertThat(status(patient, runtime(exited("i", 1)), false).getPhase()).isEqualTo("Failed");
    }

    @Test
    void all_are_killed_but_a_debugger_and_none_starts_meanwhile() {
        PodPlan plan =
                plan(pod, runtime(exited("i", 0), running("s"), exited("a", 42), running("b"), running("debugger")));

        assertThat(plan.stops())
                .allMatch(stop -> stop.grace().equals(Optional.of(Duration.ZERO)))
                .extracting(stop -> stop.container().name())
                .containsExactlyInAnyOrder("s", "b");
        assertThat(plan.starts()).isEmpty();
    }

    @Test
    void then_they_start_in_their_order_and_the_exits_of_the_round_before_count_no_more() {
        RuntimeContainer done = second("i", State.EXITED, 0);
        RuntimeContainer beside = second("s", State.RUNNING, 0);

        assertThat(starts(pod, afterTheFirst())).containsExactly("i");
        assertThat(starts(pod, afterTheFirst(second("i", State.RUNNING, 0)))).isEmpty();
        assertThat(starts(pod, afterTheFirst(done))).containsExactly("s");
        assertThat(starts(pod, afterTheFirst(done, beside))).containsExactly("a", "b");
        assertThat(new PodRestartRound(pod, afterTheFirst()).number()).isEqualTo(1);
        assertThat(new PodRestartRound(pod, afterTheFirst(done, beside)).number())
                .isEqualTo(1);
        assertThat(new PodRestartRound(pod, afterTheFirst(done, beside, second("a", State.EXITED, 42))).number())
                .isEqualTo(2);
    }

    @Test
    void a_round_waits_for_the_back_off_of_its_cause() {
        RuntimeContainer killedForIt = RuntimeFixtures.container("s", 1, State.EXITED, 137);
        PodPlan plan = PodPlan.of(
                pod,
                afterTheFirst(killedForIt),
                FixedProbeResults.GOOD,
                ended -> NOW.plusSeconds(ended.name().equals("a") ? 20 : 0),
                NOW);

        assertThat(plan.starts()).isEmpty();
        assertThat(plan.waiting()).containsExactly(Map.entry("a", NOW.plusSeconds(20)));
    }

    @Test
    void a_sidecar_that_is_stopped_after_the_work_is_done_begins_no_round() {
        RuntimeContainer stoppedLater = RuntimeFixtures.container("s", 1, State.EXITED, 137);

        assertThat(plan(pod, runtime(exited("i", 0), stoppedLater, exited("a", 0), exited("b", 0)))
                        .finished())
                .isTrue();
    }

    @Test
    void meanwhile_the_pod_runs_and_stays_initialized_and_says_what_happens() {
        pod.setStatus(status(pod, runtime(exited("i", 0), running("s"), running("a"), running("b")), false));
        assertThat(holding(pod.getStatus())).contains("Ready").doesNotContain("AllContainersRestarting");

        PodStatus between = status(pod, afterTheFirst(), false);

        assertThat(between.getPhase()).isEqualTo("Running");
        assertThat(holding(between))
                .contains("AllContainersRestarting", "Initialized")
                .doesNotContain("Ready");
        ContainerStatus cause = between.getContainerStatuses().get(0);
        assertThat(cause.getState().getWaiting().getReason()).isEqualTo("RestartingAllContainers");
        assertThat(cause.getLastState().getTerminated().getExitCode()).isEqualTo(42);
        assertThat(holding(status(pod, afterTheFirst(second("i", State.RUNNING, 0)), false)))
                .contains("Initialized")
                .doesNotContain("AllContainersRestarting");
    }

    @Test
    void an_init_container_that_fails_in_a_later_round_fails_the_pod() {
        Pod again = pod("Never", List.of(container("i")), List.of(ruled(container("a"), ALL, "In", 0)));
        PodRuntimeState runtime = runtime(exited("i", 0), exited("a", 0), second("i", State.EXITED, 1));

        assertThat(plan(again, runtime).finished()).isTrue();
        assertThat(status(again, runtime, true).getPhase()).isEqualTo("Failed");
    }
}
