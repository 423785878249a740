package org.nakhoda.scheduler.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.labels;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.scheduler.SchedulerTestHarness;
import org.nakhoda.scheduler.snapshot.NodeAttributes;

class VolumePluginsTest {
    private final SchedulerTestHarness stage =
            new SchedulerTestHarness().node("n1").node("n2");

    private static String using(String claim) {
        return spec("volumes: [{name: data, persistentVolumeClaim: {claimName: " + claim + "}}]");
    }

    private SchedulerTestHarness storageClass(String name, String provisioner) {
        return stage.put(
                StorageClass.class,
                "{metadata: {name: %s}, provisioner: %s, volumeBindingMode: WaitForFirstConsumer}"
                        .formatted(name, provisioner));
    }

    private SchedulerTestHarness claim(String name, String storageClass, String annotations, String more) {
        return stage.put(PersistentVolumeClaim.class, """
                metadata: {name: %1$s, namespace: default, uid: uid-%1$s, annotations: {%3$s}}
                spec: {storageClassName: '%2$s', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, %4$s}
                """.formatted(name, storageClass, annotations, more));
    }

    private SchedulerTestHarness claim(String name, String storageClass) {
        return claim(name, storageClass, "", "");
    }

    private SchedulerTestHarness bound(String claim, String volume) {
        return claim(claim, "", VolumeAnnotations.BIND_COMPLETED + ": 'yes'", "volumeName: " + volume);
    }

    private SchedulerTestHarness volume(String name, String storageClass, String host, String more) {
        return stage.put(PersistentVolume.class, """
                metadata: {name: %s}
                status: {phase: Available}
                spec: {storageClassName: '%s', accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}, %s}
                """.formatted(name, storageClass, host, more));
    }

    private Stream<String> chosen() {
        return stage.chosenVolumes.stream().map(choice -> choice.volume()
                .map(volume -> volume.getMetadata().getName())
                .orElse("a new one on " + choice.node()));
    }

    @Test
    void a_pod_waits_for_its_claim_then_for_its_volume_and_goes_where_that_is() {
        stage.pod("web", using("data"));
        assertThat(stage.why("web")).startsWith("0/2 nodes are available: persistentvolumeclaim \"data\" not found.");

        assertThat(claim("data", "now").why("web"))
                .startsWith("0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.");
        assertThat(bound("data", "v").why("web"))
                .contains(" 2 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).");
        assertThat(volume("v", "", "n3", "").why("web"))
                .contains(" 2 node(s) didn't match PersistentVolume's node affinity.");
        assertThat(stage.remedies("web")).contains("n1: it must have access to the volume v");
        assertThat(stage.node("n3").where("web")).isEqualTo("n3");
    }

    @Test
    void no_directory_volume_is_made_on_a_node_with_a_stock_kubelet() {
        stage.removeNode("n1").node("n2", "status: {nodeInfo: {kubeletVersion: v1.37.3}}");
        storageClass("standard", "nakhoda.org/node-directory");

        assertThat(claim("data", "standard").pod("web", using("data")).why("web"))
                .contains("didn't find available persistent volumes to bind");
        assertThat(stage.node("n3", "status: {nodeInfo: {kubeletVersion: v1.37.0+nakhoda}}")
                        .where("web"))
                .isEqualTo("n3");
    }

    @Test
    void a_claim_that_waits_for_its_pod_gets_a_volume_of_the_node_or_a_new_one() {
        storageClass("by-hand", "kubernetes.io/no-provisioner");
        storageClass("standard", "nakhoda.org/node-directory");
        claim("old", "by-hand").pod("one", using("old"));
        assertThat(stage.why("one")).contains(" 2 node(s) didn't find available persistent volumes to bind.");

        volume("v", "by-hand", "n2", "");
        claim("new", "standard").pod("two", using("new"));

        assertThat(stage.where("one")).isEqualTo("n2");
        assertThat(chosen()).containsExactly("v", "a new one on n1");
    }

    @Test
    void a_pod_keeps_its_room_and_its_volume_while_that_is_bound_and_gives_them_back_if_that_fails() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        stage.volumes = slow;
        storageClass("by-hand", "kubernetes.io/no-provisioner");
        volume("v", "by-hand", "n2", "");
        claim("a", "by-hand").pod("first", using("a"), requests("cpu: 4"));

        claim("b", "by-hand")
                .pod("second", using("b"))
                .pod("large", requests("cpu: 4"), spec("nodeSelector: {kubernetes.io/hostname: n2}"));
        assertThat(stage.why("second")).contains("didn't find available persistent volumes");
        assertThat(stage.why("large")).contains("Insufficient cpu");

        stage.volumes = CompletableFuture.completedFuture(null);
        slow.completeExceptionally(new IllegalStateException("no volume"));
        assertThat(stage.settle().why("first")).isEqualTo("binding to n2 failed: no volume");
        assertThat(Stream.of("second", "large").map(stage::where)).containsOnly("n2");
    }

    @Test
    void pods_that_share_a_claim_go_where_its_volume_is_being_made() {
        stage.volumes = new CompletableFuture<>();
        storageClass("standard", "nakhoda.org/node-directory");
        claim("selected", "standard", VolumeAnnotations.SELECTED_NODE + ": n2", "");

        claim("shared", "standard")
                .pod("one", using("shared"))
                .pod("two", using("shared"))
                .pod("three", using("selected"));
        stage.volumes.complete(null);

        assertThat(Stream.of("one", "two", "three").map(stage::where)).containsExactly("n1", "n1", "n2");
    }

    @Test
    void a_pod_whose_claim_got_a_volume_elsewhere_is_not_bound_but_tried_again() {
        stage.volumes = new CompletableFuture<>();
        storageClass("standard", "nakhoda.org/node-directory");
        claim("data", "standard").pod("web", using("data"));

        volume("elsewhere", "other", "n2", "");
        bound("data", "elsewhere").volumes.complete(null);
        assertThat(stage.settle().why("web")).contains("volumes that are not accessible from this node");

        stage.now = stage.now.plusSeconds(1);
        assertThat(stage.settle().where("web")).isEqualTo("n2");
    }

    @Test
    void a_volume_that_was_reserved_for_the_claim_is_taken_whatever_its_class() {
        storageClass("standard", "nakhoda.org/node-directory");
        volume("mine", "", "n2", "claimRef: {namespace: default, name: data}");

        assertThat(claim("data", "standard").pod("web", using("data")).where("web"))
                .isEqualTo("n2");
    }

    @Test
    void a_volume_is_made_only_where_its_driver_has_room() {
        String capacity =
                "{metadata: {name: c}, storageClassName: fast, nodeTopology: {matchLabels: {kubernetes.io/hostname: n2}}, capacity: %s}";
        stage.put(CSIDriver.class, "{metadata: {name: disks}, spec: {storageCapacity: true}}")
                .put(CSIStorageCapacity.class, capacity.formatted("1Mi"));
        storageClass("fast", "disks");

        assertThat(claim("data", "fast").pod("web", using("data")).why("web"))
                .contains(" 2 node(s) did not have enough free storage.");
        assertThat(stage.put(CSIStorageCapacity.class, capacity.formatted("1Gi"))
                        .where("web"))
                .isEqualTo("n2");
    }

    @Test
    void the_node_with_the_most_free_storage_is_preferred() {
        String capacity =
                "{metadata: {name: %1$s}, storageClassName: fast, nodeTopology: {matchLabels: {kubernetes.io/hostname: %1$s}}, capacity: %2$s}";
        stage.put(CSIDriver.class, "{metadata: {name: disks}, spec: {storageCapacity: true}}")
                .put(CSIStorageCapacity.class, capacity.formatted("n1", "2Gi"))
                .put(CSIStorageCapacity.class, capacity.formatted("n2", "100Gi"));
        storageClass("fast", "disks");
        assertThat(claim("first", "fast").pod("one", using("first")).where("one"))
                .isEqualTo("n2");

        stage.put(CSIStorageCapacity.class, capacity.formatted("n1", "100Gi"))
                .put(CSIStorageCapacity.class, capacity.formatted("n2", "2Gi"));
        assertThat(claim("second", "fast").pod("two", using("second")).where("two"))
                .isEqualTo("n1");
    }

    @Test
    void a_volume_with_the_older_labels_stays_in_its_zones() {
        stage.node("n1", labels(NodeAttributes.ZONE + ": a")).node("n2", labels(NodeAttributes.ZONE + ": b"));
        stage.put(
                PersistentVolume.class,
                "{metadata: {name: v, labels: {failure-domain.beta.kubernetes.io/zone: c__d}}, spec: {}}");

        assertThat(bound("data", "v").pod("web", using("data")).why("web"))
                .contains(" 2 node(s) had no available volume zone.");
        assertThat(stage.node("n3", labels(NodeAttributes.ZONE + ": d")).where("web"))
                .isEqualTo("n3");
    }

    @Test
    void a_driver_can_keep_its_pods_off_nodes_that_lack_it() {
        stage.removeNode("n2")
                .put(CSIDriver.class, "{metadata: {name: disks}, spec: {preventPodSchedulingIfMissing: true}}");
        volume("a", "", "n1", "csi: {driver: disks, volumeHandle: a}");
        bound("a", "a");

        assertThat(stage.pod("early", using("a")).why("early"))
                .contains(" 1 disks CSI driver is not installed on the node.");
        stage.storage.limits.put("n1", 2);
        assertThat(stage.pod("late", using("a")).where("late")).isEqualTo("n1");
    }

    @Test
    void a_node_takes_so_many_volumes_of_a_driver_attached_ones_included_and_shared_ones_once() {
        stage.removeNode("n2").storage.limits.put("n1", 2);
        for (String name : List.of("a", "b", "c")) {
            volume(name, "", "n1", "csi: {driver: disks, volumeHandle: " + name + "}");
            bound(name, name);
        }
        stage.put(
                VolumeAttachment.class,
                "{metadata: {name: x}, spec: {nodeName: n1, source: {persistentVolumeName: a}}}");

        stage.pod("one", using("b")).pod("sharing", using("b")).pod("third", using("c"));

        assertThat(stage.where("sharing")).isEqualTo("n1");
        assertThat(stage.why("third")).contains(" 1 node(s) exceed max volume count.");
        assertThat(stage.delete("one").delete("sharing").where("third")).isEqualTo("n1");
    }

    @Test
    void a_claim_for_one_pod_has_no_second_one_unless_that_preempts_the_first() {
        stage.put(PersistentVolume.class, "{metadata: {name: v}, spec: {}}").put(PersistentVolumeClaim.class, """
                metadata: {name: data, namespace: default, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
                spec: {accessModes: [ReadWriteOncePod], volumeName: v}""");

        stage.pod("first", using("data")).pod("second", using("data"));
        assertThat(stage.why("second"))
                .contains(
                        " 2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod.");

        assertThat(stage.pod("urgent", using("data"), spec("priority: 1")).victims)
                .containsExactly("first");
        assertThat(stage.delete("first").where("urgent")).isEqualTo("n1");
    }

    @Test
    void a_disk_has_one_writer_on_a_node_or_any_readers() {
        String disk = spec("volumes: [{name: d, iscsi: {iqn: target, readOnly: %s}}]");
        stage.removeNode("n2")
                .pod("reader", disk.formatted(true))
                .pod("also", disk.formatted(true))
                .pod("writer", disk.formatted(false));

        assertThat(stage.where("also")).isEqualTo("n1");
        assertThat(stage.why("writer")).contains(" 1 node(s) had no available disk.");
    }
}
