package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/** Flux applies the manifests in a bucket by server-side apply, and prunes what has been removed. */
final class Flux implements Addon {
    private final ObjectStore store;

    Flux(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void install(AddonCluster cluster) throws IOException {
        String manifests = cluster.run("flux install --export --components source-controller,kustomize-controller");
        cluster.install(manifests);
        for (String release : List.of("source-controller@v1.9.3", "kustomize-controller@v1.9.6")) {
            String name = release.substring(0, release.indexOf('@'));
            var controller = Programs.build("github.com/fluxcd/" + release, ".", name);
            cluster.image()
                    .add(controller.file(), "/bin/" + name)
                    .entrypoint(name)
                    .pushAsIn(manifests, name);
            // the flux command may be of an earlier release
            cluster.kubectl()
                    .ok(
                            "apply --server-side --force-conflicts -f %s",
                            controller.sources().resolve("config/crd/bases"));
        }
        cluster.awaitDeployments("flux-system");
        store.createBucket("flux");
        cluster.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: store, namespace: flux-system}
                stringData: {accesskey: %s, secretkey: %s}
                ---
                apiVersion: source.toolkit.fluxcd.io/v1
                kind: Bucket
                metadata: {name: app, namespace: flux-system}
                spec: {interval: 10s, bucketName: flux, endpoint: '%s', insecure: true, secretRef: {name: store}}
                ---
                apiVersion: kustomize.toolkit.fluxcd.io/v1
                kind: Kustomization
                metadata: {name: app, namespace: flux-system}
                spec: {interval: 1m, prune: true, wait: true, targetNamespace: flux-system, sourceRef: {kind: Bucket, name: app}}
                """, ObjectStore.ACCESS_KEY, ObjectStore.SECRET_KEY, store.endpoint());
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        store.put(
                "flux/app.yaml",
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, labels: {from: bucket}}".formatted(round));
        cluster.await(() -> assertThat(cluster.kubectl()
                        .ok("-n flux-system get configmaps -l from=bucket -o name")
                        .strip())
                .isEqualTo("configmap/" + round));
    }
}
