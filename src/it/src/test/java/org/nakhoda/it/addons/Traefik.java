package org.nakhoda.it.addons;

import java.io.IOException;
import org.nakhoda.it.Manifests;

/** Helm installs, upgrades and rolls back Traefik's chart, and Traefik serves an Ingress. */
final class Traefik implements Addon {
    private static final String CHART = "github.com/traefik/traefik-helm-chart@v41.6.0+incompatible";

    private String release;

    @Override
    public void install(AddonCluster cluster) throws IOException {
        String version =
                cluster.run("traefik version").lines().findFirst().orElseThrow().replaceFirst("Version: *", "v");
        release = "traefik %s --namespace traefik --set image.tag=%s --set service.spec.type=ClusterIP"
                .formatted(Programs.sources(CHART).resolve("traefik"), version);
        cluster.image()
                .addCommands("traefik")
                .entrypoint("traefik")
                .pushAsIn(cluster.run("helm template %s", release), "traefik");
        cluster.run("helm install %s --create-namespace --wait", release);
        cluster.kubectl().ok("-n traefik run web --image %s --port 8080 --expose", Manifests.IMAGE);
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        cluster.run(
                "helm upgrade %s --set commonLabels.round=%s --wait && helm rollback traefik --namespace traefik --wait",
                release, round);
        cluster.kubectl().ok("-n traefik create ingress %1$s --class traefik --rule %1$s.example/*=web:8080", round);
        String address = cluster.kubectl().ok("-n traefik get service traefik -o jsonpath={.spec.clusterIP}");
        cluster.await(() ->
                cluster.run("curl -sSf --noproxy '*' --max-time 5 -H Host:%s.example http://%s/", round, address));
    }
}
