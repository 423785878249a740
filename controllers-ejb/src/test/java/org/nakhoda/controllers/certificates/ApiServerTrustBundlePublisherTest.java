package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundleBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.LaggingApiServer;

class ApiServerTrustBundlePublisherTest {
    private final LaggingApiServer api = new LaggingApiServer();

    @Test
    void the_bundle_of_an_earlier_ca_is_replaced() {
        api.put(new ClusterTrustBundleBuilder()
                .withNewMetadata()
                .withName("kubernetes.io:kube-apiserver-serving:old")
                .withUid("old")
                .endMetadata()
                .withNewSpec("kubernetes.io/kube-apiserver-serving", "the old CA")
                .build());

        api.start(ApiServerTrustBundlePublisher.runner(api.context(), "the new CA"));

        assertThat(api.all("/apis/certificates.k8s.io/v1/clustertrustbundles"))
                .singleElement()
                .satisfies(bundle -> {
                    assertThat(bundle.at("/metadata/name").asString())
                            .startsWith("kubernetes.io:kube-apiserver-serving:");
                    assertThat(bundle.at("/spec/trustBundle").asString()).isEqualTo("the new CA");
                });
    }
}
