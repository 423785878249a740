package org.nakhoda.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.inPhase;
import static org.nakhoda.controllers.pod.PodFixtures.readyPod;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.pod.PodFixtures;

class DaemonSetControllerTest {
    private static final String REVISIONS = "/apis/apps/v1/controllerrevisions";

    private final LaggingApiServer api = new LaggingApiServer();
    private final ControllerRunner<ObjectName> controller = DaemonSetController.runner(api.context());

    private static DaemonSet set(String image) {
        return new DaemonSetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("log")
                .withUid("uid-log")
                .endMetadata()
                .withNewSpec()
                .withRevisionHistoryLimit(1)
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "web")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("log")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Node node(String name) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
    }

    private static Pod owned(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withOwnerReferences(OwnerReferences.controllerReference(set("log:1")))
                .endMetadata()
                .build();
    }

    @Test
    void aNewNodeNeedNotWaitUntilAFailedDaemonElsewhereIsGone() {
        api.put(set("log:1"));
        api.put(node("old"));
        api.put(node("new"));
        api.put(owned(inPhase(readyPod("log-a", "old", PodFixtures.NOON), "Failed")));
        api.start(controller);

        assertThat(api.writes())
                .contains("DELETE /api/v1/namespaces/shop/pods/log-a", "POST /api/v1/namespaces/shop/pods");
        assertThat(api.events())
                .contains("FailedDaemonPod: Found failed daemon pod shop/log-a on node old, will try to kill it");
    }

    /** With {@code OnDelete} the first template's pod stays, and takes the one place that the history has. */
    @Test
    void aFormerTemplateThatStillHasAPodTakesItsPlaceInTheHistory() {
        api.put(node("one"));
        api.put(set("log:1"));
        api.start(controller);
        api.catchUp();
        for (String image : new String[] {"log:2", "log:3", "log:4"}) {
            api.put(set(image));
            api.catchUp();
        }

        assertThat(api.all(REVISIONS))
                .extracting(revision -> revision.at("/data/spec/template/spec/containers/0/image")
                        .asString())
                .containsExactlyInAnyOrder("log:1", "log:4");
    }
}
