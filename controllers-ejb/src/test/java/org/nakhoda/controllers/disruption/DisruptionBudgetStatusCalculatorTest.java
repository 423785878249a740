package org.nakhoda.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisruptionBudgetStatusCalculatorTest {
    private final List<Pod> pods =
            List.of(readyPod("a", "one", NOON), readyPod("b", "one", NOON), readyPod("c", "one", NOON), pod("d"));

    private static PodDisruptionBudget budget(IntOrString least, IntOrString most) {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withMinAvailable(least)
                .withMaxUnavailable(most)
                .endSpec()
                .build();
    }

    private int allowed(IntOrString least, IntOrString most) {
        return DisruptionBudgetStatusCalculator.of(budget(least, most), pods, pods.size(), NOON)
                .getDisruptionsAllowed();
    }

    @Test
    void thereMayGoAsManyAsAreReadyBeyondWhatMustStay() {
        assertThat(allowed(new IntOrString(2), null)).isEqualTo(1);
        assertThat(allowed(new IntOrString("50%"), null)).isEqualTo(1);
        assertThat(allowed(new IntOrString("51%"), null)).isZero();
        assertThat(allowed(null, new IntOrString(2))).isEqualTo(1);
        assertThat(allowed(null, new IntOrString("26%"))).isEqualTo(1);
        assertThat(allowed(new IntOrString(9), null)).isZero();
    }

    @Test
    void aPodWhoseEvictionWasAllowedCountsAsGoneForTwoMinutes() {
        PodDisruptionBudget budget = new PodDisruptionBudgetBuilder(budget(new IntOrString(2), null))
                .withNewStatus()
                .withDisruptedPods(Map.of("a", NOON.toString(), "gone", NOON.toString()))
                .endStatus()
                .build();

        PodDisruptionBudgetStatus soon = DisruptionBudgetStatusCalculator.of(budget, pods, 4, NOON.plusSeconds(20));
        PodDisruptionBudgetStatus later = DisruptionBudgetStatusCalculator.of(budget, pods, 4, NOON.plusSeconds(120));

        assertThat(soon.getCurrentHealthy()).isEqualTo(2);
        assertThat(soon.getDisruptedPods()).containsOnlyKeys("a");
        assertThat(DisruptionBudgetStatusCalculator.untilRecount(soon, NOON.plusSeconds(20)))
                .contains(Duration.ofSeconds(100));
        assertThat(later.getCurrentHealthy()).isEqualTo(3);
    }
}
