package org.nakhoda.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;
import static org.nakhoda.controllers.pod.PodFixtures.pod;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.ReconcileObserver.Outcome;
import org.nakhoda.controllers.LaggingApiServer;

class StatefulSetControllerTest {
    private static final String PODS = "/api/v1/pods";
    private static final String CLAIMS = "/api/v1/persistentvolumeclaims";
    private static final String CLAIM = "/api/v1/namespaces/shop/persistentvolumeclaims/data-db-0";

    private final LaggingApiServer api = new LaggingApiServer();
    private final ControllerRunner<ObjectName> controller = StatefulSetController.runner(api.context());
    private final StatefulSet set = new StatefulSetBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("db")
            .withUid("uid-db")
            .endMetadata()
            .withNewSpec()
            .withReplicas(1)
            .withServiceName("db")
            .withNewSelector()
            .addToMatchLabels("app", "web")
            .endSelector()
            .withNewTemplate()
            .withNewMetadata()
            .addToLabels("app", "web")
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .endTemplate()
            .addNewVolumeClaimTemplate()
            .withNewMetadata()
            .withName("data")
            .endMetadata()
            .endVolumeClaimTemplate()
            .endSpec()
            .build();

    private static PersistentVolumeClaim claim(String deletion) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("data-db-0")
                .withDeletionTimestamp(deletion)
                .endMetadata()
                .build();
    }

    private Pod owned(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withOwnerReferences(OwnerReferences.controllerReference(set))
                .endMetadata()
                .build();
    }

    private void lookAgain() {
        api.catchUp();
        controller.add(ObjectName.of(set));
        api.catchUp();
    }

    @Test
    void aClaimUnderDeletionHoldsUpItsPodAndPeopleLearnWhy() {
        api.put(set);
        api.put(claim(NOON.toString()));
        api.start(controller);

        assertThat(api.all(PODS)).isEmpty();
        assertThat(api.events())
                .containsExactly(
                        "FailedCreate: Create Pod db-0 in StatefulSet db failed error: pvc data-db-0 is being deleted");

        api.remove(CLAIM);
        lookAgain();
        assertThat(api.all(CLAIMS)).hasSize(1);
        assertThat(api.all(PODS)).hasSize(1);
    }

    @Test
    void aWaitingPodWhoseClaimGoesAwayGetsANewOne() {
        api.put(set);
        api.put(owned(pod("db-0")));
        api.put(claim(NOON.toString()));
        api.start(controller);
        assertThat(api.lastOutcome()).isNotEqualTo(Outcome.DONE);

        api.remove(CLAIM);
        lookAgain();
        assertThat(api.all(CLAIMS)).hasSize(1);
    }

    @Test
    void aClaimThatIsRefusedIsTheReasonWhyThereIsNoPod() {
        api.refuse(CLAIMS, "exceeded quota: disks");
        api.put(set);
        api.start(controller);

        assertThat(api.events())
                .containsExactly(
                        "FailedCreate: Create Claim data-db-0 for Pod db-0 in StatefulSet db failed error: "
                                + "exceeded quota: disks",
                        "FailedCreate: Create Pod db-0 in StatefulSet db failed error: failed to create PVC data-db-0: "
                                + "exceeded quota: disks");
    }

    @Test
    void aClaimOfSomebodyElsesIsLeftAloneAndPeopleAreToldOnce() {
        PersistentVolumeClaim foreign = claim(null);
        foreign.getMetadata().getOwnerReferences().add(OwnerReferences.controllerReference(pod("backup")));
        set.getSpec()
                .setPersistentVolumeClaimRetentionPolicy(
                        new StatefulSetPersistentVolumeClaimRetentionPolicy("Delete", "Delete"));
        api.put(set);
        api.put(foreign);
        api.put(owned(pod("db-0")));
        api.start(controller);

        assertThat(api.events())
                .contains(
                        "ConflictingController: PersistentVolumeClaim data-db-0 has a conflicting OwnerReference that "
                                + "acts as a manging controller, the retention policy is ignored for this claim");
        assertThat(api.writes()).doesNotContain("PUT " + CLAIM);
    }

    @Test
    void aPodGetsTheLabelBackByWhichItsOwnServiceFindsIt() {
        api.put(set);
        api.put(claim(null));
        api.put(owned(readyPod("db-0", "one", NOON.minusSeconds(60))));
        api.start(controller);

        assertThat(api.all(PODS)).singleElement().satisfies(pod -> {
            assertThat(pod.at("/metadata/labels")
                            .path("statefulset.kubernetes.io/pod-name")
                            .asString())
                    .isEqualTo("db-0");
            assertThat(pod.at("/metadata/labels").path("app").asString()).isEqualTo("web");
        });
        assertThat(api.events()).contains("SuccessfulUpdate: Update Pod db-0 in StatefulSet db successful");
    }

    @Test
    void aPodThatTheCacheStillShowsIsNotReplacedTwice() {
        api.put(set);
        api.put(claim(null));
        api.put(owned(readyPod("db-0", "one", NOON.minusSeconds(60))));
        api.start(controller);

        controller.add(ObjectName.of(set));
        api.work();

        assertThat(api.writes()).containsOnlyOnce("DELETE /api/v1/namespaces/shop/pods/db-0");
    }

    @Test
    void theDataOfAPodThatIsTooManyOutlivesItUntilItsTurnHasCome() {
        set.getSpec()
                .setPersistentVolumeClaimRetentionPolicy(
                        new StatefulSetPersistentVolumeClaimRetentionPolicy("Retain", "Delete"));
        PersistentVolumeClaim data = claim(null);
        data.getMetadata().setName("data-db-1");
        api.put(set);
        api.put(claim(null));
        api.put(data);
        api.put(owned(pod("db-0")));
        api.put(owned(readyPod("db-1", "one", NOON.minusSeconds(60))));
        api.start(controller);
        String write = "PUT /api/v1/namespaces/shop/persistentvolumeclaims/data-db-1";
        assertThat(api.writes()).doesNotContain(write);

        api.put(owned(readyPod("db-0", "one", NOON.minusSeconds(60))));
        api.catchUp();
        assertThat(api.writes()).containsSubsequence(write, "DELETE /api/v1/namespaces/shop/pods/db-1");
    }

    @Test
    void a_revision_that_only_lacks_defaults_is_still_current() {
        set.getSpec().getTemplate().getSpec().setDnsPolicy("ClusterFirst");
        api.put(set);
        api.put(claim(null));
        api.put(new KubernetesSerialization().unmarshal("""
                apiVersion: apps/v1
                kind: ControllerRevision
                metadata:
                  {name: db-old, namespace: shop, labels: {app: web},
                   ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true}]}
                revision: 1
                data: {spec: {template: {$patch: replace, metadata: {creationTimestamp: null, labels: {app: web}}, spec: {}}}}
                """, ControllerRevision.class));

        api.start(controller);

        assertThat(api.writes()).noneMatch(write -> write.contains("controllerrevisions"));
        assertThat(api.all(PODS)).singleElement().satisfies(pod -> assertThat(
                        pod.at("/metadata/labels/controller-revision-hash").asString())
                .isEqualTo("db-old"));
    }

    @Test
    void aForgedRevisionCreatesNoPodInAnotherNamespace() {
        Map<String, Object> elsewhere = Map.of("namespace", "victim", "labels", Map.of("app", "web", "forged", "yes"));
        api.put(new ControllerRevisionBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db-forged")
                .addToLabels("app", "web")
                .withOwnerReferences(OwnerReferences.controllerReference(set))
                .endMetadata()
                .withRevision(1L)
                .withData(Map.of(
                        "metadata",
                        elsewhere,
                        "spec",
                        Map.of("template", Map.of("metadata", elsewhere, "spec", Map.of()))))
                .build());
        api.put(new StatefulSetBuilder(set)
                .editSpec()
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withPartition(1)
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .withNewStatus()
                .withCurrentRevision("db-forged")
                .endStatus()
                .build());

        api.start(controller);

        assertThat(api.all(PODS)).singleElement().asString().contains("forged").doesNotContain("victim");
        assertThat(api.writes()).noneMatch(write -> write.contains("victim"));
    }
}
