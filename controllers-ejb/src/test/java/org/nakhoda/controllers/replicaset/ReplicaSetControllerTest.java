package org.nakhoda.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.pod.PodFixtures;

/** A controller whose cache lags behind what it has written itself does nothing twice. */
class ReplicaSetControllerTest {
    private static final String PODS = "/api/v1/pods";
    private static final ObjectName WEB = new ObjectName("shop", "web");

    private final LaggingApiServer api = new LaggingApiServer();
    private final ControllerRunner<ObjectName> controller =
            ReplicaSetController.runners(api.context()).get(0);

    private static ReplicaSet set(int replicas) {
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .withUid("uid-web")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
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
                .endSpec()
                .build();
    }

    private static Pod owned(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withOwnerReferences(OwnerReferences.controllerReference(set(1)))
                .endMetadata()
                .build();
    }

    private void lookAgain() {
        controller.add(WEB);
        api.work();
    }

    private long deletions() {
        return api.writes().stream().filter(write -> write.startsWith("DELETE")).count();
    }

    @Test
    void podsThatTheCacheDoesNotShowYetAreNotMadeAgain() {
        api.put(set(3));
        api.start(controller);
        assertThat(api.all(PODS)).hasSize(3);

        lookAgain();
        assertThat(api.all(PODS)).hasSize(3);

        api.catchUp();
        assertThat(api.all(PODS)).hasSize(3);
    }

    @Test
    void podsThatTheCacheStillShowsAreNotMissedTwice() {
        api.put(set(3));
        api.start(controller);
        api.catchUp();

        api.put(set(1));
        api.tell("/apis/apps/v1/replicasets");
        assertThat(deletions()).isEqualTo(2);

        lookAgain();
        api.catchUp();
        assertThat(deletions()).isEqualTo(2);
    }

    @Test
    void anAdoptedPodCountsBeforeTheCacheShowsWhoseItIs() {
        api.put(set(1));
        api.put(pod("stray"));
        api.start(controller);

        lookAgain();
        api.catchUp();

        assertThat(api.all(PODS)).singleElement().satisfies(adopted -> assertThat(
                        adopted.at("/metadata/ownerReferences/0/uid").asString())
                .isEqualTo("uid-web"));
    }

    @Test
    void aSetThatLeavesItsPodsBehindDoesNotReplaceThem() {
        api.put(set(1));
        api.put(owned(pod("web-a")));
        api.start(controller);

        ReplicaSet leaving = set(1);
        leaving.getMetadata().setDeletionTimestamp(PodFixtures.NOON.toString());
        api.put(leaving);
        api.put(pod("web-a"));
        api.tell(PODS);

        assertThat(api.all(PODS)).hasSize(1);
    }

    @Test
    void aPodThatHasEndedGoesWithItsSetWhateverItsLabelsSay() {
        Pod ended = owned(inPhase(pod("web-a"), "Succeeded"));
        ended.getMetadata().getLabels().put("app", "archive");
        api.put(set(0));
        api.put(ended);
        api.start(controller);

        assertThat(api.all(PODS))
                .singleElement()
                .matches(pod -> pod.at("/metadata/ownerReferences").size() == 1);
    }
}
