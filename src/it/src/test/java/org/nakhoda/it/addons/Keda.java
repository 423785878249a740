package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.nakhoda.it.Manifests;
import org.nakhoda.it.cluster.Kubectl;

/** KEDA starts a Deployment from zero, and the autoscaler scales it further by KEDA's external metrics. */
final class Keda implements Addon {
    private static final String MODULE = "github.com/kedacore/keda/v2@v2.20.2";

    @Override
    public void install(AddonCluster cluster) throws IOException {
        var operator = Programs.build(MODULE, "./cmd/operator", "keda");
        String manifests =
                cluster.kubectl().ok("kustomize %s", operator.sources().resolve("config/default"));
        cluster.image()
                .add(operator.file(), "/keda")
                .add(Path.of("/usr/share/zoneinfo"), "/usr/share/zoneinfo")
                .pushAsIn(manifests, "keda");
        cluster.image()
                .add(Programs.build(MODULE, "./cmd/adapter", "keda-adapter").file(), "/keda-adapter")
                .pushAsIn(manifests, "keda-metrics-apiserver");
        cluster.image()
                .add(
                        Programs.build(MODULE, "./cmd/webhooks", "keda-admission-webhooks")
                                .file(),
                        "/keda-admission-webhooks")
                .pushAsIn(manifests, "keda-admission-webhooks");
        cluster.install(manifests);
        cluster.awaitDeployments("keda");
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        Kubectl kubectl = cluster.kubectl();
        kubectl.ok("create deployment scaled-%s --image %s --replicas 0", round, Manifests.IMAGE);
        cluster.apply("""
                apiVersion: keda.sh/v1alpha1
                kind: ScaledObject
                metadata: {name: scaled-%1$s}
                spec:
                  scaleTargetRef: {name: scaled-%1$s}
                  pollingInterval: 5
                  triggers: [{type: kubernetes-workload, metadata: {podSelector: load=%1$s, value: '0.5'}}]
                """, round);
        kubectl.ok("run load-%1$s --image %2$s --labels load=%1$s", round, Manifests.IMAGE);
        cluster.await(
                () -> assertThat(kubectl.ok("get deployment scaled-%s -o jsonpath={.status.readyReplicas}", round))
                        .isEqualTo("2"));
    }
}
