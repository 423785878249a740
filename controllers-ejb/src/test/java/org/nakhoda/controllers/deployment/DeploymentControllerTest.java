package org.nakhoda.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.controllers.LaggingApiServer;
import tools.jackson.databind.JsonNode;

class DeploymentControllerTest {
    private static final String PATH = "/apis/apps/v1/namespaces/shop/deployments/web";

    private final LaggingApiServer api = new LaggingApiServer();
    private final ControllerRunner<ObjectName> controller = DeploymentController.runner(api.context());

    private static Deployment deployment() {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .withUid("uid-web")
                .addToAnnotations("kubernetes.io/change-cause", "first")
                .endMetadata()
                .withNewSpec()
                .withReplicas(2)
                .withRevisionHistoryLimit(10)
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "web")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage("web:1")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private Deployment present() {
        JsonNode json = api.all("/apis/apps/v1/deployments").get(0);
        return Serialization.unmarshal(json.toString(), Deployment.class);
    }

    /** As a person edits it. */
    private void change(String image, Map<String, String> annotations) {
        Deployment changed = present();
        changed.getMetadata().getAnnotations().putAll(annotations);
        if (!image.isEmpty()) {
            changed.getSpec().getTemplate().getSpec().getContainers().get(0).setImage(image);
        }
        api.put(changed);
        api.catchUp();
    }

    private String image() {
        return present()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getImage();
    }

    @Test
    void theRevisionIsWrittenWithTheStatusForNobodyAskedForAnything() {
        api.put(deployment());
        api.start(controller);
        api.catchUp();

        assertThat(present().getMetadata().getAnnotations()).containsEntry(RevisionAnnotations.REVISION, "1");
        assertThat(api.writes()).contains("PATCH " + PATH + "/status").doesNotContain("PATCH " + PATH, "PUT " + PATH);
    }

    @Test
    void anOldClientsRequestToGoBackBringsTheFormerTemplateAndItsAnnotations() {
        api.put(deployment());
        api.start(controller);
        api.catchUp();
        change("web:2", Map.of("kubernetes.io/change-cause", "second"));
        assertThat(present().getMetadata().getAnnotations()).containsEntry(RevisionAnnotations.REVISION, "2");

        change("", Map.of(AnnotationRollback.TO, "0"));

        assertThat(image()).isEqualTo("web:1");
        assertThat(present().getMetadata().getAnnotations())
                .containsEntry("kubernetes.io/change-cause", "first")
                .containsEntry(RevisionAnnotations.REVISION, "3")
                .doesNotContainKey(AnnotationRollback.TO);
        assertThat(present().getSpec().getTemplate().getMetadata().getLabels()).isEqualTo(Map.of("app", "web"));
        assertThat(api.events()).contains("DeploymentRollback: Rolled back deployment \"web\" to revision 1");
    }

    @Test
    void aRequestToGoBackToNowhereIsWithdrawn() {
        api.put(deployment());
        api.start(controller);
        api.catchUp();

        for (String revision : List.of("0", "1", "7")) {
            change("", Map.of(AnnotationRollback.TO, revision));
            assertThat(present().getMetadata().getAnnotations()).doesNotContainKey(AnnotationRollback.TO);
        }

        assertThat(image()).isEqualTo("web:1");
        assertThat(api.events())
                .contains(
                        "DeploymentRollbackRevisionNotFound: Unable to find last revision.",
                        "DeploymentRollbackTemplateUnchanged: The rollback revision contains the same template as current "
                                + "deployment \"web\"",
                        "DeploymentRollbackRevisionNotFound: Unable to find the revision to rollback to.");
    }
}
