package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.spec.PodFixtures.container;
import static org.nakhoda.node.spec.PodFixtures.pod;
import static org.nakhoda.node.spec.PodFixtures.using;
import static org.nakhoda.node.spec.PodFixtures.withResources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.cri.v1.LinuxContainerResources;

class LinuxResourcesTest {
    private static final long MEMORY = 1000L << 20;

    private final LinuxResources resources = new LinuxResources(MEMORY, true, new SwapLimit(true, false, () -> MEMORY));

    private static int score(Pod pod, Container container) {
        return OomScore.of(pod, container, MEMORY);
    }

    @Test
    void onVersion2AContainerEndsAsAWholeAndDoesNotSwap() {
        Container burstable = using("a", "memory=100Mi", "memory=200Mi");

        assertThat(resources.of(pod(burstable), burstable).getUnifiedMap())
                .isEqualTo(Map.of("memory.oom.group", "1", "memory.swap.max", "0"));
    }

    @Test
    void limitedSwapIsTheShareOfTheMemoryForThoseThatCanBurst() {
        SwapLimit swap = new SwapLimit(true, true, () -> 2 * MEMORY);
        LinuxResources limited = new LinuxResources(MEMORY, true, swap);
        Container burstable = using("a", "memory=250Mi", "memory=400Mi");
        Container fixed = using("b", "memory=100Mi", "memory=100Mi");
        Container silent = container("c");
        Pod pod = pod(burstable, fixed, silent);
        Pod critical = new PodBuilder(pod)
                .editSpec()
                .withPriority(2_000_000_000)
                .endSpec()
                .build();

        assertThat(limited.of(pod, burstable).getUnifiedMap()).containsEntry("memory.swap.max", "" + (500L << 20));
        assertThat(List.of(limited.of(pod, fixed), limited.of(pod, silent), limited.of(critical, burstable)))
                .allSatisfy(none -> assertThat(none.getUnifiedMap()).containsEntry("memory.swap.max", "0"));
        assertThat(new LinuxResources(MEMORY, false, swap).of(pod, burstable).getMemorySwapLimitInBytes())
                .as("on version 1")
                .isEqualTo(400L << 20);
    }

    @Test
    void aContainerWithoutLimitsMayUseAllThatItsPodMay() {
        Container silent = container("silent");
        Container modest = using("modest", "cpu=100m", "cpu=500m");
        Pod pod = withResources(pod(silent, modest), "cpu=1,memory=100Mi", "cpu=2,memory=200Mi");

        LinuxContainerResources ofSilent = resources.of(pod, silent);
        LinuxContainerResources ofModest = resources.of(pod, modest);

        assertThat(ofSilent.getCpuQuota()).isEqualTo(200_000);
        assertThat(ofSilent.getCpuShares()).isEqualTo(2048);
        assertThat(ofSilent.getMemoryLimitInBytes()).isEqualTo(200L << 20);
        assertThat(ofModest.getCpuQuota()).isEqualTo(50_000);
        assertThat(ofModest.getCpuShares()).isEqualTo(102);
        assertThat(ofModest.getMemoryLimitInBytes()).isEqualTo(200L << 20);
    }

    @Test
    void withoutAnyLimitThereIsNone() {
        LinuxContainerResources free = resources.of(pod(container("a")), container("a"));

        assertThat(free.getCpuQuota()).isZero();
        assertThat(free.getMemoryLimitInBytes()).isZero();
        assertThat(free.getOomScoreAdj()).isEqualTo(1000);
    }

    @Test
    void whatAPodRequestsAndNoContainerDoesProtectsEachOfThemAlike() {
        Container a = using("a", "memory=100Mi", null);
        Container b = container("b");
        Pod pod = withResources(pod(a, b), "memory=500Mi", "memory=800Mi");

        assertThat(score(pod, a)).isEqualTo(700);
        assertThat(score(pod, b)).isEqualTo(800);
        assertThat(score(pod(a, b), b)).isEqualTo(999);
    }

    @Test
    void aSidecarIsKilledNoSoonerThanTheContainersThatNeedIt() {
        Container sidecar = new ContainerBuilder(using("s", "memory=10Mi", null))
                .withRestartPolicy("Always")
                .build();
        Pod pod = pod(
                "Always",
                List.of(sidecar),
                List.of(using("a", "memory=200Mi", null), using("b", "memory=300Mi", null)));

        assertThat(score(pod, sidecar)).isEqualTo(800);
    }

    @Test
    void whatTheNodeCannotDoWithoutIsKilledLast() {
        Pod critical = new PodBuilder(pod(container("a")))
                .editSpec()
                .withPriorityClassName("system-node-critical")
                .endSpec()
                .build();

        assertThat(score(critical, container("a"))).isEqualTo(-997);
        assertThat(score(pod(using("a", "cpu=1,memory=1Mi", "cpu=1,memory=1Mi")), container("a")))
                .isEqualTo(-997);
    }
}
