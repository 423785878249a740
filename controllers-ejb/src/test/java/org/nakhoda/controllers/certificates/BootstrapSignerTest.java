package org.nakhoda.controllers.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.LaggingApiServer;
import tools.jackson.databind.JsonNode;

class BootstrapSignerTest {
    private final LaggingApiServer api = new LaggingApiServer();

    private void token(String id, String signing) {
        Base64.Encoder base64 = Base64.getEncoder();
        api.put(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName("bootstrap-token-" + id)
                .endMetadata()
                .withType("bootstrap.kubernetes.io/token")
                .addToData("token-id", base64.encodeToString(id.getBytes(UTF_8)))
                .addToData("token-secret", base64.encodeToString("0123456789abcdef".getBytes(UTF_8)))
                .addToData("usage-bootstrap-signing", base64.encodeToString(signing.getBytes(UTF_8)))
                .build());
    }

    @Test
    void cluster_info_has_a_signature_for_each_token_that_may_sign_and_no_other() {
        api.put(new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("kube-public")
                .withName("cluster-info")
                .endMetadata()
                .addToData("kubeconfig", "text")
                .addToData("jws-kubeconfig-gone00", "stale")
                .build());
        token("abcdef", "true");
        token("ghijkl", "false");

        api.start(BootstrapSigner.runner(api.context()));

        JsonNode data = api.all("/api/v1/configmaps").get(0).path("data");
        assertThat(data.propertyNames()).containsExactlyInAnyOrder("kubeconfig", "jws-kubeconfig-abcdef");
        // computed with another HMAC implementation
        assertThat(data.path("jws-kubeconfig-abcdef").asString())
                .isEqualTo("eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..v28Ea_KqmHOtFWksJ_4tbV6AFRNzMkrRUG_jsuLJz-4");
    }
}
