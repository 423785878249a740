package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.node.csi.VolumePublication.Phase;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.NodePublishVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeStageVolumeRequest;
import org.nakhoda.node.volume.FsGroupOwnership;
import org.nakhoda.node.volume.VolumeException;
import tools.jackson.databind.node.ObjectNode;

/** Stages and publishes a CSI volume for a pod, and maintains it there. Each step can be taken again. One call at a time for a volume. */
final class VolumePublisher {
    private final CsiVolumeManager.Dependencies dependencies;
    private final CsiMountPaths directory;
    private final VolumePublicationStore publications;
    private final NodeAttachmentTracker attachments;
    private final NodeVolumeExpander growth;

    VolumePublisher(
            CsiVolumeManager.Dependencies dependencies,
            CsiMountPaths directory,
            VolumePublicationStore publications,
            NodeAttachmentTracker attachments) {
        this.dependencies = dependencies;
        this.directory = directory;
        this.publications = publications;
        this.attachments = attachments;
        this.growth = new NodeVolumeExpander(
                dependencies.client(), dependencies.events(), publications, dependencies.clock());
    }

    /** Whether it is known without asking anybody that {@link #publish} would have to wait. */
    boolean awaitsAttachment(VolumePublication publication) {
        return publication.attached()
                && dependencies
                        .node()
                        .get()
                        .filter(publication.id()::isAttachedTo)
                        .isEmpty();
    }

    /** @return false if the volume is not attached yet */
    boolean publish(Pod pod, VolumePublication wanted, CsiNodeClient driver) throws IOException, VolumeException {
        CsiRequestFactory requests = requests(pod, wanted, driver);
        CsiVolumeRequest order = requests.order();
        order.checkLifecycle(requests.driver());
        refuseConflicts(order, wanted);
        boolean attaches = !order.isInline()
                && requests.driver().map(CSIDriverSpec::getAttachRequired).orElse(true);
        VolumePublication before = publications.put(wanted.attaching(attaches));
        Optional<Map<String, String>> attachment = attaches ? attachments.await(wanted.id()) : Optional.of(Map.of());
        if (attachment.isEmpty()) {
            return false;
        }
        boolean stages = !order.isInline() && requests.abilities().contains(Ability.STAGE_UNSTAGE_VOLUME);
        VolumePublication begun =
                before.begun(stages ? directory.staging(wanted.subject()).toString() : "", driver.endpoint());
        // before anything is begun, so that a missing secret leaves nothing to undo
        Optional<NodeStageVolumeRequest> stage = stages && !isStagedForAnother(begun)
                ? Optional.of(requests.stage(begun, attachment.get()))
                : Optional.empty();
        NodePublishVolumeRequest publish = requests.publish(begun, attachment.get());
        publications.put(begun);
        boolean untouched = before.phase() == Phase.WANTED && (!stages || stage.isPresent());
        try {
            if (stage.isPresent()) {
                Files.createDirectories(Path.of(begun.staging()));
                driver.stage(stage.get());
                untouched = false;
            }
            Files.createDirectories(begun.target().getParent());
            describe(begun, order);
            driver.publish(publish);
        } catch (CsiDriverException e) {
            if (untouched && e.isFinal() && !MountInfo.isAt(stages ? Path.of(begun.staging()) : begun.target())) {
                // the pod can then go without the driver
                publications.put(begun.in(Phase.WANTED));
            }
            throw e;
        }
        if (!Files.exists(begun.target())) {
            throw new VolumeException("the driver published the volume, but " + begun.target()
                    + " does not exist on the node; the driver's pod must mount the directory with"
                    + " mountPropagation: Bidirectional");
        }
        giveToGroup(requests, begun.target());
        VolumePublication published = publications.put(begun.published(MountInfo.isAt(begun.target())));
        growth.carryOut(requests, published, driver);
        return true;
    }

    /** @return false if it has not grown as it should */
    boolean tend(Pod pod, VolumePublication publication, CsiNodeClient driver) throws IOException, VolumeException {
        CsiRequestFactory requests = requests(pod, publication, driver);
        if (requests.says(CSIDriverSpec::getRequiresRepublish)) {
            Map<String, String> attachment = publication.attached()
                    ? attachments
                            .metadata(publication.id())
                            .orElseThrow(() -> new VolumeException("the volume is no longer attached to this node"))
                    : Map.of();
            driver.publish(requests.publish(publication, attachment));
            if (requests.order().isInline()) {
                // the driver has written its files anew; a disk is not walked through once a minute
                giveToGroup(requests, publication.target());
            }
        }
        return growth.carryOut(requests, publication, driver);
    }

    private CsiRequestFactory requests(Pod pod, VolumePublication publication, CsiNodeClient driver)
            throws CsiDriverException, VolumeException {
        Volume volume =
                CsiVolumeRequest.twins(pod, publication.subject().volume()).get(0);
        CsiVolumeRequest order = CsiVolumeRequest.of(pod, volume, dependencies.objects(), dependencies.node())
                .filter(fresh -> fresh.subject(directory).id().equals(publication.id()))
                .orElseThrow(() -> new VolumeException("its claim is now bound to a different volume; delete the pod"));
        return new CsiRequestFactory(
                order,
                dependencies.objects().driver(publication.id().driver()),
                driver.abilities(),
                dependencies.objects());
    }

    private void refuseConflicts(CsiVolumeRequest order, VolumePublication publication) throws VolumeException {
        if (order.accessModes().contains(CsiVolumeRequest.ONE_POD)
                && !publications.beside(publication).isEmpty()) {
            throw new VolumeException(
                    "volume uses the ReadWriteOncePod access mode and is already in use by another pod");
        }
        for (VolumePublication other : publications.ofPod(publication.subject().podUid())) {
            if (!other.key().equals(publication.key())
                    && other.target().equals(publication.target())
                    && (order.isInline() || other.phase() != Phase.WANTED)) {
                throw new VolumeException(
                        "the pod has an inline volume and a PersistentVolume of this name; rename the inline one");
            }
        }
    }

    private boolean isStagedForAnother(VolumePublication publication) throws IOException {
        for (VolumePublication other : publications.beside(publication)) {
            if (other.staging().equals(publication.staging()) && other.usable()) {
                return true;
            }
        }
        return false;
    }

    /** Drivers and backup programs read this file of the kubelet's. */
    private void describe(VolumePublication publication, CsiVolumeRequest order) throws IOException {
        if (!publication.subject().block()) {
            ObjectNode data = Json.object()
                    .put("specVolID", publication.subject().name())
                    .put("volumeHandle", publication.id().handle())
                    .put("driverName", publication.id().driver())
                    .put("nodeName", dependencies.nodeName())
                    .put("attachmentID", publication.id().attachmentName(dependencies.nodeName()))
                    .put("volumeLifecycleMode", order.isInline() ? "Ephemeral" : "Persistent");
            Files.write(publication.target().resolveSibling(VolumeUnpublisher.DESCRIPTION), Json.bytes(data));
        }
    }

    private void giveToGroup(CsiRequestFactory requests, Path root) throws IOException {
        Pod pod = requests.order().pod();
        Optional<Long> group = requests.order().groupToGive(requests.driver(), requests.abilities());
        if (group.isPresent() && !FsGroupOwnership.isSkippedByPolicy(pod, root, group.get())) {
            FsGroupOwnership.give(root, group.get())
                    .ifPresent(
                            warning -> dependencies.events().warning(pod, "", FsGroupOwnership.EVENT_REASON, warning));
        }
    }
}
