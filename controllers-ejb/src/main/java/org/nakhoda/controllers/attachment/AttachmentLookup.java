package org.nakhoda.controllers.attachment;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Finds in the caches the nodes that have to do with a volume, and the volumes that a change concerns. */
final class AttachmentLookup {
    /** On the attachments that are this controller's: the volume's unique name, which outlasts its PersistentVolume. */
    static final String MARK = "nakhoda.org/volume";

    private static final String BY_VOLUME = "csi-volume";

    private final Informer<Pod> pods;
    private final Informer<PersistentVolumeClaim> claims;
    private final Informer<PersistentVolume> volumes;
    private final Informer<Node> nodes;
    private final Informer<VolumeAttachment> attachments;
    private final Informer<CSIDriver> drivers;

    AttachmentLookup(Informers informers) {
        pods = informers.of(Pod.class);
        claims = informers.of(PersistentVolumeClaim.class);
        volumes = informers.of(PersistentVolume.class);
        nodes = informers.of(Node.class);
        attachments = informers.of(VolumeAttachment.class);
        drivers = informers.of(CSIDriver.class);
        pods.index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        volumes.index(BY_VOLUME, volume -> names(CsiVolumeId.of(volume).stream()));
        nodes.index(BY_VOLUME, node -> names(reported(node)));
        attachments.index(BY_VOLUME, attachment -> names(marked(attachment)));
        attachments.index(
                Informers.BY_NODE, attachment -> List.of(attachment.getSpec().getNodeName()));
    }

    List<KeySource<CsiVolumeId>> feeds() {
        return List.of(
                KeySource.of(volumes, volume -> CsiVolumeId.of(volume).stream()),
                KeySource.of(pods, pod -> PodVolumeClaims.of(pod).stream()
                        .flatMap(use -> claims.get(use.claim()).stream())
                        .flatMap(this::boundTo)),
                KeySource.of(claims, this::boundTo),
                KeySource.of(attachments, AttachmentLookup::marked),
                KeySource.of(
                        nodes,
                        node -> Stream.concat(
                                reported(node),
                                attachments
                                        .indexed(
                                                Informers.BY_NODE,
                                                node.getMetadata().getName())
                                        .stream()
                                        .flatMap(AttachmentLookup::marked))),
                KeySource.of(drivers, driver -> volumes.stream()
                        .flatMap(volume -> CsiVolumeId.of(volume).stream())
                        .filter(id -> id.driver().equals(driver.getMetadata().getName()))));
    }

    List<VolumeAttachment> attachments(CsiVolumeId volume) {
        return attachments.indexed(BY_VOLUME, volume.uniqueName());
    }

    /** In the order of the nodes' names. */
    List<VolumeNodeAttachment> of(CsiVolumeId volume, List<VolumeAttachment> attached) {
        Map<String, List<VolumeNodeAttachment.User>> users = users(volume)
                .collect(Collectors.groupingBy(user -> user.pod().getSpec().getNodeName()));
        Map<String, VolumeAttachment> byNode = new HashMap<>();
        attached.forEach(attachment -> byNode.put(attachment.getSpec().getNodeName(), attachment));
        Set<String> names = new TreeSet<>(users.keySet());
        names.addAll(byNode.keySet());
        nodes.indexed(BY_VOLUME, volume.uniqueName())
                .forEach(node -> names.add(node.getMetadata().getName()));
        return names.stream()
                .map(name -> new VolumeNodeAttachment(
                        volume,
                        name,
                        nodes.get(ObjectName.clusterScoped(name)),
                        users.getOrDefault(name, List.of()),
                        Optional.ofNullable(byNode.get(name))))
                .toList();
    }

    private Stream<VolumeNodeAttachment.User> users(CsiVolumeId volume) {
        boolean attachless = drivers.get(ObjectName.clusterScoped(volume.driver()))
                .filter(driver -> Boolean.FALSE.equals(driver.getSpec().getAttachRequired()))
                .isPresent();
        return attachless
                ? Stream.empty()
                : volumes.indexed(BY_VOLUME, volume.uniqueName()).stream().flatMap(this::users);
    }

    private Stream<VolumeNodeAttachment.User> users(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getClaimRef())
                .flatMap(owner -> claims.get(new ObjectName(owner.getNamespace(), owner.getName())))
                .filter(claim ->
                        volume.getMetadata().getName().equals(claim.getSpec().getVolumeName())
                                && VolumeMatcher.isReservedFor(volume, claim))
                .stream()
                .flatMap(claim -> pods
                        .indexed(PodVolumeClaims.INDEX, ObjectName.of(claim).toString())
                        .stream()
                        .filter(pod -> needs(pod, claim)))
                .map(pod -> new VolumeNodeAttachment.User(pod, volume));
    }

    private static boolean needs(Pod pod, PersistentVolumeClaim claim) {
        return PodStatusAccessors.isScheduled(pod)
                && !PodStatusAccessors.isFinished(pod)
                && PodVolumeClaims.of(pod).stream()
                        .filter(use -> use.claim().equals(ObjectName.of(claim)))
                        .anyMatch(use -> !use.ephemeral() || OwnerReferences.isControlledBy(claim, pod));
    }

    private Stream<CsiVolumeId> boundTo(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getSpec().getVolumeName())
                .filter(name -> !name.isEmpty())
                .flatMap(name -> volumes.get(ObjectName.clusterScoped(name)))
                .flatMap(CsiVolumeId::of)
                .stream();
    }

    private static Stream<CsiVolumeId> reported(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getVolumesAttached().stream())
                .flatMap(attached -> Stream.ofNullable(attached.getName()))
                .flatMap(name -> CsiVolumeId.parse(name).stream());
    }

    private static Stream<CsiVolumeId> marked(VolumeAttachment attachment) {
        return Stream.ofNullable(attachment.getMetadata().getAnnotations())
                .flatMap(annotations -> Stream.ofNullable(annotations.get(MARK)))
                .flatMap(name -> CsiVolumeId.parse(name).stream());
    }

    private static List<String> names(Stream<CsiVolumeId> ids) {
        return ids.map(CsiVolumeId::uniqueName).distinct().toList();
    }
}
