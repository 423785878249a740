package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

/** Gatekeeper turns a template into a kind, and its webhook enforces a constraint of that kind. */
final class Gatekeeper implements Addon {

    @Override
    public void install(AddonCluster cluster) throws IOException {
        var manager = Programs.build("github.com/open-policy-agent/gatekeeper/v3@v3.23.1", ".", "gatekeeper");
        String manifests = Files.readString(manager.sources().resolve("deploy/gatekeeper.yaml"));
        cluster.image().add(manager.file(), "/manager").pushAsIn(manifests, "gatekeeper");
        cluster.install(manifests);
        cluster.awaitDeployments("gatekeeper-system");
        cluster.apply("""
                apiVersion: templates.gatekeeper.sh/v1
                kind: ConstraintTemplate
                metadata: {name: forbiddenname}
                spec:
                  crd: {spec: {names: {kind: ForbiddenName}}}
                  targets:
                  - target: admission.k8s.gatekeeper.sh
                    rego: |
                      package forbiddenname
                      violation[{"msg": "this name is forbidden"}] { input.review.object.metadata.name != "allowed" }
                """);
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        cluster.apply("""
                apiVersion: constraints.gatekeeper.sh/v1beta1
                kind: ForbiddenName
                metadata: {name: %1$s}
                spec: {match: {name: policy-%1$s}}
                """, round);
        cluster.await(() -> assertThat(cluster.kubectl()
                        .call("create configmap policy-%s --dry-run=server", round)
                        .err())
                .contains("this name is forbidden"));
        cluster.kubectl().ok("create configmap other --dry-run=server");
    }
}
