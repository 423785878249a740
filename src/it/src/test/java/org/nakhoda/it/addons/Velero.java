package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nakhoda.it.Manifests;
import org.nakhoda.it.cluster.Kubectl;

/** Velero backs up a namespace with the files of a volume, and restores it after its deletion. */
final class Velero implements Addon {
    private static final String MODULE = "github.com/vmware-tanzu/velero@v1.18.0";
    private static final String PLUGIN = "github.com/vmware-tanzu/velero-plugin-for-aws@v1.14.3";

    private Path velero;
    private final ObjectStore store;

    Velero(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void install(AddonCluster cluster) throws IOException {
        velero = Programs.build(MODULE, "./cmd/velero", "velero").file();
        cluster.image()
                .add(velero, "/velero")
                .add(
                        Programs.build(MODULE, "./cmd/velero-restore-helper", "velero-restore-helper")
                                .file(),
                        "/velero-restore-helper")
                .push("velero/velero:test");
        cluster.image()
                .add(
                        Programs.build(PLUGIN, "./velero-plugin-for-aws", "velero-plugin-for-aws")
                                .file(),
                        "/velero-plugin-for-aws")
                .addCommands("cp")
                .entrypoint("cp", "/velero-plugin-for-aws", "/target/")
                .push("velero/velero-plugin-for-aws:test");
        store.createBucket("velero");
        Path credentials = Files.writeString(
                cluster.newFolder().resolve("credentials"),
                "[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n"
                        .formatted(ObjectStore.ACCESS_KEY, ObjectStore.SECRET_KEY));
        cluster.run("""
                %s install --image velero/velero:test --provider aws --plugins velero/velero-plugin-for-aws:test --bucket velero \
                --secret-file %s --backup-location-config region=us-east-1,s3ForcePathStyle=true,s3Url=http://%s,checksumAlgorithm= \
                --use-volume-snapshots=false --use-node-agent --kubelet-root-dir %s --velero-pod-cpu-request 10m --wait
                """, velero, credentials, store.endpoint(), cluster.kubeletDirectory());
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        Kubectl kubectl = cluster.kubectl();
        String namespace = "backup-" + round;
        kubectl.ok("create namespace %s", namespace);
        cluster.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: %1$s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: app, namespace: %1$s}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: %2$s, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """, namespace, Manifests.IMAGE);
        cluster.await(() -> cluster.run("kubectl -n %s exec app -- sh -c 'echo %s > /data/file'", namespace, round));
        kubectl.ok(
                "-n velero wait backupstoragelocation default --for=jsonpath={.status.phase}=Available --timeout=150s");
        assertThat(cluster.run(
                        "%s backup create %s --include-namespaces %s --default-volumes-to-fs-backup --wait",
                        velero, round, namespace))
                .contains("status: Completed");
        kubectl.ok("delete namespace %s", namespace);
        assertThat(cluster.run("%s restore create --from-backup %s --wait", velero, round))
                .contains("status: Completed");
        cluster.await(() -> assertThat(kubectl.ok("-n %s exec app -c main -- cat /data/file", namespace)
                        .strip())
                .isEqualTo(round));
    }
}
