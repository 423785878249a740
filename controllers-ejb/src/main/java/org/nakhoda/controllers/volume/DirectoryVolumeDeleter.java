package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;

/** Has a node remove a directory and then deletes the PersistentVolume. Each step can be done again. */
final class DirectoryVolumeDeleter {
    private static final Duration UNTIL_NODE_IS_SOUGHT_AGAIN = Duration.ofMinutes(1);

    private final Lister<Node> nodes;
    private final KubernetesClient client;
    private final EventRecorder events;

    DirectoryVolumeDeleter(Lister<Node> nodes, KubernetesClient client, EventRecorder events) {
        this.nodes = nodes;
        this.client = client;
        this.events = events;
    }

    /**
     * Whose directory the volume is; empty if there is no such node now, or the volume is none. Any node can give itself another's hostname
     * label and would then report the directory as removed, so the node with that name takes precedence.
     */
    Optional<Node> nodeOf(PersistentVolume volume) {
        return nodeOf(volume, nodes.all());
    }

    static Optional<Node> nodeOf(PersistentVolume volume, List<Node> nodes) {
        return DirectoryProvisioner.made(volume)
                ? nodes.stream()
                        .filter(node -> VolumeMatcher.isReachable(
                                volume,
                                node.getMetadata().getName(),
                                Optional.ofNullable(node.getMetadata().getLabels())
                                        .orElse(Map.of())))
                        .max(Comparator.comparing(node -> DirectoryProvisioner.namesNode(volume, node)))
                : Optional.empty();
    }

    Result carryOut(ReclaimPlan reclaim, PersistentVolume volume, Optional<Node> node) {
        switch (reclaim) {
            case ASK_NODE -> annotate(node.orElseThrow(), uidOf(volume), DirectoryVolumeConventions.REMOVE);
            case FINISH -> {
                // the word first: once the volume's object is gone, nobody would take the word away
                annotate(node.orElseThrow(), uidOf(volume), null);
                letGo(volume);
                UidPreconditionDelete.plain().of(volume, client);
            }
            case LET_GO -> letGo(volume);
            case DELETE -> UidPreconditionDelete.plain().of(volume, client);
            case MISS_NODE -> {
                events.warning(
                        volume,
                        "VolumeFailedDelete",
                        "the node with the volume's directory is not in the cluster; the directory is"
                                + " removed when the node returns. If it never will, delete this PersistentVolume");
                return Result.after(UNTIL_NODE_IS_SOUGHT_AGAIN);
            }
            default -> {}
        }
        return Result.done();
    }

    /** Takes away what a node still says of a volume that is gone. */
    void forget(String volume) {
        DirectoryVolumeConventions.claimUid(volume).ifPresent(uid -> nodes.all().stream()
                .filter(node -> !DirectoryVolumeConventions.word(node, uid).isEmpty())
                .forEach(node -> annotate(node, uid, null)));
    }

    private static String uidOf(PersistentVolume volume) {
        return DirectoryVolumeConventions.uid(volume.getSpec().getLocal().getPath())
                .orElseThrow();
    }

    private void annotate(Node node, String uid, String word) {
        MergePatch.of(node)
                .metadata(metadata ->
                        metadata.putObject("annotations").put(DirectoryVolumeConventions.annotation(uid), word))
                .send(client);
    }

    private void letGo(PersistentVolume volume) {
        List<String> finalizers = new ArrayList<>(
                Optional.ofNullable(volume.getMetadata().getFinalizers()).orElse(List.of()));
        if (finalizers.remove(DirectoryProvisioner.FINALIZER)) {
            MergePatch.of(volume)
                    .ifUnchanged()
                    .metadata(metadata -> {
                        var kept = metadata.putArray("finalizers");
                        finalizers.forEach(kept::add);
                    })
                    .send(client);
        }
    }
}
