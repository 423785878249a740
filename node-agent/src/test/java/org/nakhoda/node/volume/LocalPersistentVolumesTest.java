package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.runtime.PodIdentity;

class LocalPersistentVolumesTest {
    @TempDir
    private Path data;

    private final Pod pod = new PodBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("web")
            .withUid("p1")
            .endMetadata()
            .withNewSpec()
            .addNewVolume()
            .withName("data")
            .withNewPersistentVolumeClaim("data", true)
            .endVolume()
            .endSpec()
            .build();

    @BeforeEach
    void requireRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounts and groups need root");
    }

    @AfterEach
    void unmount() throws IOException {
        AgentMounts.removeAll(data.resolve("node"));
    }

    private Path prepare(String node, PersistentVolume volume) throws Exception {
        return new LocalPersistentVolumes(
                        PodDirectoryLayout.under(data),
                        new OneClaim(volume),
                        () -> Optional.of(node(node, Map.of())),
                        PodEvents.NONE)
                .prepare(pod, pod.getSpec().getVolumes().get(0), Optional.empty());
    }

    private static Node node(String name, Map<String, String> annotations) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of("kubernetes.io/hostname", name))
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }

    private static PersistentVolume local(String path) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName("v")
                .endMetadata()
                .withNewSpec()
                .withNewClaimRef()
                .withNamespace("shop")
                .withName("data")
                .withUid("c1")
                .endClaimRef()
                .withNewLocal()
                .withPath(path)
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .withMatchExpressions(new NodeSelectorRequirement("kubernetes.io/hostname", "In", List.of("n1")))
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    @Test
    void aDirectoryIsMadeForTheFirstPodAndKeepsWhatIsInIt() throws Exception {
        Path made = prepare("n1", local(DirectoryVolumeConventions.path("c1")));
        Files.writeString(made.resolve("file"), "kept");

        assertThat(made).isEqualTo(data.resolve("volumes/c1"));
        assertThat(FileModes.get(made)).isEqualTo(0777);
        assertThat(prepare("n1", local(DirectoryVolumeConventions.path("c1"))).resolve("file"))
                .hasContent("kept");
        assertThat(VolumeManager.isReadOnly(pod, "data")).isTrue();
    }

    @Test
    void aDirectoryThatHasExistedIsNeverCreatedAgain() throws Exception {
        Path directory = prepare("n1", local(DirectoryVolumeConventions.path("c1")));
        unmount();
        DirectoryTrees.delete(data.resolve("volumes"));

        assertThatThrownBy(() -> prepare("n1", local(DirectoryVolumeConventions.path("c1"))))
                .hasMessageContaining(directory + " of persistentvolume \"v\" is missing");

        DirectoryTrees.delete(data.resolve("node"));
        PersistentVolume restored = local(DirectoryVolumeConventions.path("c1"));
        restored.getMetadata().setAnnotations(Map.of(DirectoryVolumeConventions.USED, "yes"));
        assertThatThrownBy(() -> prepare("n1", restored)).hasMessageContaining("is missing");
        assertThat(directory).doesNotExist();

        Files.createDirectories(directory);
        assertThat(prepare("n1", restored)).isEqualTo(directory);
    }

    @ParameterizedTest
    @CsvSource({"Always, 2000", "OnRootMismatch, 0"})
    void aLocalVolumeGetsFsGroupAsThePolicySays(String policy, int groupOfALaterFile) throws Exception {
        Path disk = Files.createDirectory(data.resolve("disk"));
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        LocalPersistentVolumes volumes = new LocalPersistentVolumes(
                files, new OneClaim(local(disk.toString())), () -> Optional.of(node("n1", Map.of())), PodEvents.NONE);
        Volume volume = pod.getSpec().getVolumes().get(0);
        volume.getPersistentVolumeClaim().setReadOnly(false);
        pod.getSpec()
                .setSecurityContext(new PodSecurityContextBuilder()
                        .withFsGroupChangePolicy(policy)
                        .build());

        volumes.prepare(pod, volume, Optional.of(2000L));
        assertThat(FsGroupOwnership.isGiven(disk, 2000)).isTrue();

        Path file = Files.setAttribute(Files.createFile(disk.resolve("file")), "unix:gid", 0);
        DirectoryTrees.delete(files.pod("p1"));
        volumes.prepare(pod, volume, Optional.of(2000L));
        assertThat(Files.getAttribute(file, "unix:gid")).isEqualTo(groupOfALaterFile);
    }

    @ParameterizedTest
    @CsvSource({"4321, [4321]", "staff, []", "-1, []", "4294967296, []"})
    void theGroupOfAVolumesAnnotationIsSavedWithThePod(String annotation, String groups) throws Exception {
        PersistentVolume volume = local(DirectoryVolumeConventions.path("c1"));
        volume.getMetadata().setAnnotations(Map.of("pv.beta.kubernetes.io/gid", annotation));
        PodDirectoryLayout files = PodDirectoryLayout.under(data);

        new VolumeManager(
                        files,
                        new OneClaim(volume),
                        () -> Optional.of(node("n1", Map.of())),
                        CsiMountedVolumes.NONE,
                        new PodCertificates(null, Optional::empty, PodEvents.NONE, InstantSource.system()),
                        new VolumeMetrics(new MetricRegistry(), List::of),
                        PodEvents.NONE)
                .prepare(pod, null);

        assertThat(VolumeSupplementalGroups.of(pod, files)).hasToString(groups);
    }

    @Test
    void volumesAreShownInTheKubeletsLayoutUntilThePodIsRemovedAndNoDataGoWithIt() throws Exception {
        pod.getSpec()
                .getVolumes()
                .add(new VolumeBuilder()
                        .withName("scratch")
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build());
        VolumeManager volumes = new VolumeManager(
                PodDirectoryLayout.under(data),
                new OneClaim(local(DirectoryVolumeConventions.path("c1"))),
                () -> Optional.of(node("n1", Map.of())),
                CsiMountedVolumes.NONE,
                new PodCertificates(null, Optional::empty, PodEvents.NONE, InstantSource.system()),
                new VolumeMetrics(new MetricRegistry(), List::of),
                PodEvents.NONE);
        Path shown = data.resolve("node/kubelet/pods/p1/volumes");
        Path ofDriver = Files.createDirectories(shown.resolve("kubernetes.io~csi/disk/mount"));

        volumes.prepare(pod, null);
        Map<String, Path> paths = volumes.prepare(pod, null);
        Files.writeString(paths.get("scratch").resolve("file"), "scratch");
        Files.writeString(paths.get("data").resolve("file"), "kept");

        assertThat(shown.resolve("kubernetes.io~empty-dir/scratch/file")).hasContent("scratch");
        assertThat(shown.resolve("kubernetes.io~local-volume/v/file")).hasContent("kept");
        assertThat(MountInfo.pointsUnder(shown)).hasSize(2);

        volumes.remove("p1");

        assertThat(shown.toFile().list()).containsExactly("kubernetes.io~csi");
        assertThat(ofDriver).exists();
        assertThat(paths.get("data").resolve("file")).hasContent("kept");
    }

    @Test
    void whereAVolumeIsCanBeToldWithoutTheCluster() throws Exception {
        Path made = prepare("n1", local(DirectoryVolumeConventions.path("c1")));

        LocalPersistentVolumes alone =
                new LocalPersistentVolumes(PodDirectoryLayout.under(data), null, Optional::empty, PodEvents.NONE);

        assertThat(alone.remembered(pod, "data")).contains(made);
        assertThat(alone.remembered(pod, "other")).isEmpty();
    }

    @Test
    void noDirectoryIsMadeOnAnotherNodeNorWhereAnAdministratorsIsMissing() {
        assertThatThrownBy(() -> prepare("n2", local(DirectoryVolumeConventions.path("c1"))))
                .hasMessageContaining("not on this node");
        assertThatThrownBy(() -> prepare("n1", local(data.resolve("disk").toString())))
                .hasMessageContaining("is not a directory");
        assertThat(data.resolve("volumes")).doesNotExist();
    }

    @Test
    void onlyWhatTheNodeIsAskedToRemoveIsRemoved() {
        Node asked = node(
                "n1",
                Map.of(
                        DirectoryVolumeConventions.annotation("c1"),
                        DirectoryVolumeConventions.REMOVE,
                        DirectoryVolumeConventions.annotation("c2"),
                        DirectoryVolumeConventions.REMOVED,
                        DirectoryVolumeConventions.annotation("../../etc"),
                        DirectoryVolumeConventions.REMOVE,
                        "example.com/c3",
                        DirectoryVolumeConventions.REMOVE));

        assertThat(VolumeDirectoryRemover.wanted(asked)).containsExactly("c1");
    }

    /** A cluster with one bound claim and its volume. */
    private record OneClaim(PersistentVolume persistent) implements ReferencedObjects {
        @Override
        public Optional<ClusterTrustBundle> trustBundle(String name) {
            return Optional.empty();
        }

        @Override
        public List<ClusterTrustBundle> trustBundles(String signer) {
            return List.of();
        }

        @Override
        public Optional<PersistentVolumeClaim> claim(String namespace, String name) {
            return Optional.of(new PersistentVolumeClaimBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName(name)
                    .withUid("c1")
                    .addToAnnotations(VolumeAnnotations.BIND_COMPLETED, "yes")
                    .endMetadata()
                    .withNewSpec()
                    .withVolumeName("v")
                    .endSpec()
                    .build());
        }

        @Override
        public Optional<PersistentVolume> volume(String name) {
            return Optional.of(persistent);
        }

        @Override
        public Optional<ConfigMap> configMap(String namespace, String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Secret> secret(String namespace, String name) {
            return Optional.empty();
        }

        @Override
        public Collection<Service> services(String namespace) {
            return List.of();
        }

        @Override
        public Map<String, Quantity> allocatable() {
            return Map.of();
        }

        @Override
        public String token(PodIdentity identity, String serviceAccount, String audience, long expirationSeconds) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void forget(String podUid) {}
    }

    @Test
    void aDirectoryIsNotRemovedWhileAPodStillHasIt() throws Exception {
        Path directory = prepare("n1", local(DirectoryVolumeConventions.path("c1")));
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        VolumeDirectoryRemover removals = new VolumeDirectoryRemover(files, null);

        assertThat(removals.remove("c1")).isFalse();
        assertThat(directory).exists();

        DirectoryTrees.delete(files.pod("p1"));
        assertThat(removals.remove("c1")).isTrue();
        assertThat(directory).doesNotExist();
    }

    @Test
    void aClaimThatNamesTheVolumeOfAnEarlierClaimOrOfAnotherNamespaceGetsNothing() {
        PersistentVolume earlier = local(DirectoryVolumeConventions.path("c0"));
        earlier.getSpec().getClaimRef().setUid("c0");
        PersistentVolume foreign = local(DirectoryVolumeConventions.path("c0"));
        foreign.getSpec().getClaimRef().setNamespace("bank");

        assertThatThrownBy(() -> prepare("n1", earlier)).hasMessageContaining("bound to another claim");
        assertThatThrownBy(() -> prepare("n1", foreign)).hasMessageContaining("bound to another claim");
        assertThat(data.resolve("volumes")).doesNotExist();
    }

    @Test
    void aGitRepoVolumeIsRejected() {
        pod.getSpec()
                .setVolumes(List.of(new VolumeBuilder()
                        .withName("git")
                        .withNewGitRepo(".", "/var/lib/other", "")
                        .build()));
        VolumeManager volumes = new VolumeManager(
                PodDirectoryLayout.under(data),
                null,
                Optional::empty,
                CsiMountedVolumes.NONE,
                new PodCertificates(null, Optional::empty, PodEvents.NONE, InstantSource.system()),
                new VolumeMetrics(new MetricRegistry(), List::of),
                PodEvents.NONE);

        assertThatThrownBy(() -> volumes.prepare(pod, null))
                .hasMessageContaining("this node supports volumes of the types");
    }

    @Test
    void fsGroupIsAppliedOnceAndNotToAReadOnlyClaim() throws Exception {
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        LocalPersistentVolumes volumes = new LocalPersistentVolumes(
                files,
                new OneClaim(local(DirectoryVolumeConventions.path("c1"))),
                () -> Optional.of(node("n1", Map.of())),
                PodEvents.NONE);
        Volume volume = pod.getSpec().getVolumes().get(0);

        Path directory = volumes.prepare(pod, volume, Optional.of(2000L));
        assertThat(FsGroupOwnership.isGiven(directory, 2000)).isFalse();

        pod.getMetadata().setUid("p2");
        volume.getPersistentVolumeClaim().setReadOnly(false);
        volumes.prepare(pod, volume, Optional.of(2000L));
        assertThat(FsGroupOwnership.isGiven(directory, 2000)).isTrue();

        Files.setAttribute(directory, "unix:gid", 3000);
        volumes.prepare(pod, volume, Optional.of(2000L));
        assertThat(Files.getAttribute(directory, "unix:gid")).isEqualTo(3000);
    }
}
