package org.nakhoda.node.csi;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.client.write.MergePatch;

/**
 * The node's side of attaching. A volume is entered in {@code status.volumesInUse} first, and mounted only if the masters then still
 * call it attached: from that moment they do not take it away.
 */
final class NodeAttachmentTracker {
    private final Object writing = new Object();
    private final KubernetesClient client;
    private final Supplier<Optional<Node>> node;
    private final VolumePublicationStore publications;

    /** What was written last; empty after a failure, whose outcome is not known. */
    @GuardedBy("writing")
    private Optional<Set<String>> written = Optional.of(Set.of());

    NodeAttachmentTracker(KubernetesClient client, Supplier<Optional<Node>> node, VolumePublicationStore publications) {
        this.client = client;
        this.node = node;
        this.publications = publications;
    }

    /** @return what the attacher has said of the volume; empty while it is not attached */
    Optional<Map<String, String>> await(CsiVolumeId volume) {
        Optional<Node> seen = node.get().filter(volume::isAttachedTo);
        if (seen.isEmpty()) {
            report();
            return Optional.empty();
        }
        synchronized (writing) {
            if (!volume.isAttachedTo(writeLocked(seen.get()))) {
                return Optional.empty();
            }
        }
        return metadata(volume);
    }

    /** As {@link #await}, for a volume that is mounted already. */
    Optional<Map<String, String>> metadata(CsiVolumeId volume) {
        return status(volume)
                .filter(status -> Boolean.TRUE.equals(status.getAttached()))
                .map(status -> Objects.requireNonNullElse(status.getAttachmentMetadata(), Map.of()));
    }

    /** What the driver has said, if it was that the node has no slot left for the volume. */
    Optional<String> lackOfSlots(CsiVolumeId volume) {
        return status(volume)
                .map(VolumeAttachmentStatus::getAttachError)
                .filter(error -> Objects.equals(error.getErrorCode(), Status.Code.RESOURCE_EXHAUSTED.value()))
                .map(error -> Objects.requireNonNullElse(error.getMessage(), ""));
    }

    private Optional<VolumeAttachmentStatus> status(CsiVolumeId volume) {
        return node.get()
                .map(own -> client.resources(VolumeAttachment.class)
                        .withName(volume.attachmentName(own.getMetadata().getName()))
                        .get())
                .filter(attachment -> !OwnerReferences.isTerminating(attachment))
                .map(VolumeAttachment::getStatus);
    }

    /** Writes {@code volumesInUse} if it is not what it should be. */
    void report() {
        node.get().ifPresent(own -> {
            List<String> shown =
                    own.getStatus() == null ? List.of() : own.getStatus().getVolumesInUse();
            synchronized (writing) {
                Set<String> used = inUse();
                if (!used.equals(Set.copyOf(shown)) || !written.equals(Optional.of(used))) {
                    writeLocked(own);
                }
            }
        });
    }

    @GuardedBy("writing")
    private Node writeLocked(Node own) {
        Set<String> used = inUse();
        written = Optional.empty();
        Node after = MergePatch.of(own)
                .set(body -> used.forEach(body.putObject("status").putArray("volumesInUse")::add))
                .send(client, "status");
        written = Optional.of(used);
        return after;
    }

    private Set<String> inUse() {
        return publications.all().stream()
                .filter(VolumePublication::attached)
                .map(publication -> publication.id().uniqueName())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
