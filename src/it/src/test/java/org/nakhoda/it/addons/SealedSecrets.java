package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** kubeseal encrypts a Secret with the key that it gets through the service proxy, and the controller decrypts it. */
final class SealedSecrets implements Addon {
    private static final String MODULE = "github.com/bitnami-labs/sealed-secrets@v0.40.0";

    @Override
    public void install(AddonCluster cluster) throws IOException {
        var controller = Programs.build(MODULE, "./cmd/controller", "sealed-secrets");
        String release = "sealed-secrets-controller %s --namespace kube-system"
                .formatted(controller.sources().resolve("helm/sealed-secrets"));
        cluster.image()
                .add(controller.file(), "/bin/controller")
                .pushAsIn(cluster.run("helm template %s", release), "sealed-secrets-controller");
        cluster.run("helm install %s --set fullnameOverride=sealed-secrets-controller --wait", release);
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        cluster.run(
                "kubectl create secret generic %s --from-literal word=hidden --dry-run=client -o json | %s | kubectl apply -f -",
                round, Programs.build(MODULE, "./cmd/kubeseal", "kubeseal").file());
        cluster.await(() -> assertThat(cluster.kubectl().ok("get secret %s -o jsonpath={.data.word}", round))
                .asBase64Decoded()
                .asString()
                .isEqualTo("hidden"));
    }
}
