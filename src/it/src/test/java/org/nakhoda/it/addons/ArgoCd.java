package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Argo CD's core installation syncs a Git repository, and prunes what a commit has removed. */
final class ArgoCd implements Addon {
    private static final String MODULE = "github.com/argoproj/argo-cd/v3@v3.4.3";

    private Path repository;

    @Override
    public void install(AddonCluster cluster) throws IOException {
        String manifests = Files.readString(Programs.sources(MODULE).resolve("manifests/core-install.yaml"));
        cluster.image()
                .add(Programs.onPath("argocd"), "/usr/local/bin/argocd")
                .addCommands("sh", "cp", "ln", "env", "git")
                .run(
                        "for part in repo-server application-controller applicationset-controller; do ln -s argocd usr/local/bin/argocd-$part; done")
                .env("ARGOCD_GPG_ENABLED=false")
                .entrypoint("env")
                .pushAsIn(manifests, "argocd");
        Path valkey = Programs.onPath("valkey-server").toRealPath();
        cluster.image()
                .add(valkey, valkey.toString())
                .entrypoint(valkey.toString())
                .pushAsIn(manifests, "redis");
        cluster.kubectl().ok("create namespace argocd");
        cluster.kubectl()
                .withInput(manifests, "-n", "argocd", "apply", "--server-side", "-f", "-")
                .orFail();
        cluster.awaitDeployments("argocd");

        repository = cluster.newFolder();
        cluster.run("git init -q -b main %s/app", repository);
        cluster.start(
                "git",
                "%s/git-daemon --export-all --listen=%s --base-path=%s"
                        .formatted(cluster.run("git --exec-path").strip(), cluster.address(), repository));
        cluster.apply("""
                apiVersion: argoproj.io/v1alpha1
                kind: AppProject
                metadata: {name: default, namespace: argocd}
                spec: {sourceRepos: ['*'], destinations: [{server: '*', namespace: '*'}]}
                ---
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: app, namespace: argocd}
                spec:
                  project: default
                  source: {repoURL: 'git://%s/app', path: ., targetRevision: main}
                  destination: {name: in-cluster, namespace: argocd}
                  syncPolicy: {automated: {prune: true}}
                """, cluster.address());
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        Files.writeString(repository.resolve("app/app.yaml"), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: %s, labels: {from: git}}
                """.formatted(round));
        cluster.run(
                "cd %s/app; git add .; git -c user.name=test -c user.email=test@example.com commit -qm %s",
                repository, round);
        cluster.await(() -> {
            cluster.kubectl().ok("-n argocd annotate application app --overwrite argocd.argoproj.io/refresh=normal");
            assertThat(cluster.kubectl()
                            .ok("-n argocd get configmaps -l from=git -o name")
                            .strip())
                    .isEqualTo("configmap/" + round);
        });
    }
}
