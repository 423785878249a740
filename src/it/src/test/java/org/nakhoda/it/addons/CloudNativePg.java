package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** CloudNativePG runs two instances of this machine's PostgreSQL, and keeps a row when the primary's pod is deleted. */
final class CloudNativePg implements Addon {

    @Override
    public void install(AddonCluster cluster) throws IOException {
        var operator =
                Programs.build("github.com/cloudnative-pg/cloudnative-pg@v1.30.2", "./cmd/manager", "cloudnative-pg");
        String manifests = Files.readString(operator.sources().resolve("releases/cnpg-1.30.2.yaml"));
        cluster.image()
                .add(operator.file(), "/operator/manager_amd64")
                .run("ln -s operator/manager_amd64 manager")
                .pushAsIn(manifests, "cloudnative-pg");
        String version = cluster.run("ls /usr/lib/postgresql | tail -1").strip();
        ImageBuilder postgres = cluster.image().addCommands("sh", "locale", "df", "cat");
        for (String directory :
                List.of("/usr/lib/postgresql/" + version, "/usr/share/postgresql/" + version, "/usr/share/zoneinfo")) {
            postgres.add(Path.of(directory), directory);
        }
        postgres.run("mkdir -p etc; echo postgres:x:26:26::/var/lib/postgresql:/bin/sh > etc/passwd")
                .env("PATH=/usr/lib/postgresql/" + version + "/bin:/bin")
                .push("test/postgresql:" + version);
        cluster.install(manifests);
        cluster.awaitDeployments("cnpg-system");
        cluster.apply("""
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: db}
                spec: {instances: 2, imageName: 'test/postgresql:%s', storage: {size: 1Gi}, smartShutdownTimeout: 5}
                """, version);
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        awaitTwoInstances(cluster);
        String old = primary(cluster);
        sql(cluster, "create table row_" + round + " as select 42");
        cluster.kubectl().ok("delete pod %s", old);
        cluster.await(() -> assertThat(primary(cluster)).isNotEqualTo(old));
        awaitTwoInstances(cluster);
        assertThat(sql(cluster, "table row_" + round)).isEqualTo("42");
    }

    private static void awaitTwoInstances(AddonCluster cluster) {
        cluster.await(() -> assertThat(
                        cluster.kubectl().ok("get cluster db -o jsonpath={.status.readyInstances},{.status.phase}"))
                .isEqualTo("2,Cluster in healthy state"));
    }

    private static String primary(AddonCluster cluster) {
        return cluster.kubectl().ok("get cluster db -o jsonpath={.status.currentPrimary}");
    }

    private static String sql(AddonCluster cluster, String statement) {
        return cluster.run("kubectl exec %s -c postgres -- psql -At -c '%s'", primary(cluster), statement)
                .strip();
    }
}
