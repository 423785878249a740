package org.nakhoda.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;
import static org.nakhoda.controllers.pod.PodFixtures.terminating;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatefulSetPlanTest {
    private static StatefulSet set(int replicas) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db")
                .withUid("uid-db")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withServiceName("db")
                .withNewSelector()
                .addToMatchLabels("app", "db")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "db")
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("data")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .endTemplate()
                .addNewVolumeClaimTemplate()
                .withNewMetadata()
                .withName("data")
                .endMetadata()
                .endVolumeClaimTemplate()
                .endSpec()
                .build();
    }

    private static StatefulSet parallel(StatefulSet set) {
        return new StatefulSetBuilder(set)
                .editSpec()
                .withPodManagementPolicy("Parallel")
                .endSpec()
                .build();
    }

    private static Pod ready(int ordinal, String revision) {
        return new PodBuilder(readyPod("db-" + ordinal, "one", NOON.minusSeconds(60)))
                .editMetadata()
                .addToLabels(StatefulSetPodFactory.REVISION, revision)
                .endMetadata()
                .build();
    }

    private static StatefulSetPlan plan(StatefulSet set, Pod... pods) {
        return StatefulSetPlan.of(set, List.of(pods), "new", NOON);
    }

    private static List<String> deleted(StatefulSetPlan plan) {
        return plan.delete().stream().map(pod -> pod.getMetadata().getName()).toList();
    }

    @Test
    void podsStartOneAfterTheOther() {
        assertThat(plan(set(3)).create()).containsExactly(0);
        assertThat(plan(set(3), pod("db-0")).create()).isEmpty();
        assertThat(plan(set(3), ready(0, "new")).create()).containsExactly(1);
        assertThat(plan(set(3), ready(0, "new"), terminating(ready(1, "new"))).create())
                .isEmpty();
    }

    @Test
    void aParallelSetStartsAndEndsAllAtOnce() {
        assertThat(plan(parallel(set(3)), pod("db-1")).create()).containsExactly(0, 2);
        assertThat(deleted(plan(parallel(set(1)), ready(0, "new"), ready(1, "new"), pod("db-2"))))
                .containsExactly("db-2", "db-1");
    }

    @Test
    void aPodThatHasEndedMakesRoomForItsSuccessor() {
        assertThat(deleted(plan(set(2), inPhase(pod("db-0"), "Failed"), ready(1, "new"))))
                .containsExactly("db-0");
    }

    @Test
    void theLastPodGoesFirstAndOnlyWhenTheOthersAreWell() {
        assertThat(deleted(plan(set(1), ready(0, "new"), ready(1, "new"), ready(2, "new"))))
                .containsExactly("db-2");
        assertThat(deleted(plan(set(1), ready(0, "new"), pod("db-1"), pod("db-2"))))
                .isEmpty();
        assertThat(deleted(plan(set(1), ready(0, "new"), ready(1, "new"), pod("db-2"))))
                .containsExactly("db-2");
        assertThat(deleted(plan(set(1), pod("db-0"), ready(1, "new")))).isEmpty();
    }

    @Test
    void anUpdateGoesFromTheLastPodDownToThePartition() {
        StatefulSet partitioned = new StatefulSetBuilder(set(3))
                .editSpec()
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withPartition(1)
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .build();

        assertThat(deleted(plan(partitioned, ready(0, "old"), ready(1, "old"), ready(2, "old"))))
                .containsExactly("db-2");
        assertThat(deleted(plan(partitioned, ready(0, "old"), ready(1, "old"), ready(2, "new"))))
                .containsExactly("db-1");
        assertThat(deleted(plan(partitioned, ready(0, "old"), ready(1, "new"), ready(2, "new"))))
                .isEmpty();
    }

    @Test
    void ordinalsMayBeginAnywhereAndOthersNamesAreNotOurs() {
        StatefulSet shifted = new StatefulSetBuilder(set(2))
                .editSpec()
                .withNewOrdinals(5)
                .endSpec()
                .build();
        Ordinals ordinals = Ordinals.of(shifted);

        assertThat(plan(shifted).create()).containsExactly(5);
        assertThat(ordinals.of(pod("db-6"))).hasValue(6);
        assertThat(Stream.of("db-x", "db-01", "dbs-1", "db", "db-1-2").map(name -> ordinals.of(pod(name))))
                .allMatch(number -> number.isEmpty());
    }

    @Test
    void aPodHasItsNumberInItsNameAndItsClaimInPlaceOfTheVolume() {
        Pod made = StatefulSetPodFactory.pod(set(1), set(1).getSpec().getTemplate(), "db-abc", 2);

        assertThat(made.getMetadata().getName()).isEqualTo("db-2");
        assertThat(made.getMetadata().getGenerateName()).isEqualTo("db-");
        assertThat(made.getMetadata().getLabels())
                .containsEntry("apps.kubernetes.io/pod-index", "2")
                .containsEntry("controller-revision-hash", "db-abc");
        assertThat(made.getSpec().getHostname()).isEqualTo("db-2");
        assertThat(made.getSpec().getSubdomain()).isEqualTo("db");
        assertThat(made.getSpec().getVolumes()).singleElement().satisfies(volume -> assertThat(
                        volume.getPersistentVolumeClaim().getClaimName())
                .isEqualTo("data-db-2"));
        assertThat(StatefulSetPodFactory.claims(set(1), 2)).singleElement().satisfies(claim -> {
            assertThat(claim.getMetadata().getName()).isEqualTo("data-db-2");
            assertThat(claim.getMetadata().getLabels()).containsEntry("app", "db");
        });
    }

    @Test
    void theNewRevisionIsTheCurrentOneWhenAllPodsHaveItAndAreReady() {
        StatefulSetStatus half =
                StatefulSetStatusCalculator.of(set(2), List.of(ready(0, "old"), ready(1, "new")), "old", "new", NOON);
        StatefulSetStatus whole =
                StatefulSetStatusCalculator.of(set(2), List.of(ready(0, "new"), ready(1, "new")), "old", "new", NOON);

        assertThat(half.getCurrentRevision()).isEqualTo("old");
        assertThat(half.getCurrentReplicas()).isEqualTo(1);
        assertThat(whole.getCurrentRevision()).isEqualTo("new");
        assertThat(whole.getCurrentReplicas()).isEqualTo(2);
    }

    @Test
    void aClaimGoesWithWhomThePolicySays() {
        StatefulSet set = new StatefulSetBuilder(set(1))
                .editSpec()
                .withNewPersistentVolumeClaimRetentionPolicy("Delete", "Delete")
                .endSpec()
                .build();
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-db-1")
                .endMetadata()
                .build();

        assertThat(PvcRetention.of(claim, set, pod("db-1"), false))
                .extracting(OwnerReference::getKind)
                .containsExactly("StatefulSet");
        assertThat(PvcRetention.of(claim, set, pod("db-1"), true))
                .extracting(OwnerReference::getKind)
                .containsExactly("Pod");
        assertThat(PvcRetention.of(claim, set(1), pod("db-1"), true)).isEmpty();
    }

    @Test
    void aParallelSetRepairsAndShrinksAtOnceButUpdatesNoPodWhileOthersAreUnavailable() {
        StatefulSetPlan plan = plan(
                parallel(set(4)),
                inPhase(ready(1, "new"), "Failed"),
                ready(2, "old"),
                ready(3, "old"),
                ready(4, "new"));

        assertThat(plan.create()).containsExactly(0);
        assertThat(deleted(plan)).containsExactly("db-1", "db-4");
    }

    @ParameterizedTest
    @CsvSource({"1, db-4", "3, db-4 db-3 db-2", "59%, db-4 db-3", "1%, db-4"})
    void maxUnavailablePodsAreUpdatedTogether(String limit, String expected) {
        Pod[] pods =
                IntStream.range(0, 5).mapToObj(ordinal -> ready(ordinal, "old")).toArray(Pod[]::new);

        assertThat(deleted(plan(withMaxUnavailable(set(5), limit), pods))).containsExactly(expected.split(" "));
        assertThat(deleted(plan(parallel(withMaxUnavailable(set(5), limit)), pods)))
                .containsExactly(expected.split(" "));
    }

    @Test
    void aMissingPodCountsAsUnavailable() {
        StatefulSet set = parallel(withMaxUnavailable(set(4), "2"));

        assertThat(deleted(plan(set, ready(0, "old"), ready(1, "old"), ready(2, "old"))))
                .containsExactly("db-2");
    }

    private static StatefulSet withMaxUnavailable(StatefulSet set, String limit) {
        return new StatefulSetBuilder(set)
                .editSpec()
                .withNewUpdateStrategy()
                .withNewRollingUpdate()
                .withMaxUnavailable(
                        limit.endsWith("%") ? new IntOrString(limit) : new IntOrString(Integer.valueOf(limit)))
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    @Test
    void aParallelSetChangesNoFurtherPodWhileOneIsMissing() {
        StatefulSetPlan plan = plan(parallel(set(2)), ready(0, "old"));

        assertThat(plan.create()).containsExactly(1);
        assertThat(deleted(plan)).isEmpty();
    }
}
