package org.nakhoda.controllers.attachment;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.CsiVolumeId;

/**
 * The attachment state of one volume on one node, and its next step.
 *
 * @param node empty if there is none of this name
 * @param users the pods there that need the volume attached
 */
record VolumeNodeAttachment(
        CsiVolumeId volume,
        String name,
        Optional<Node> node,
        List<VolumeNodeAttachment.User> users,
        Optional<VolumeAttachment> attachment) {
    /** How long a node that is not ready may go on saying that it uses a volume which none of its pods needs. */
    static final Duration TIMEOUT = Duration.ofMinutes(6);

    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    /** @param by what the pod's claim is bound to */
    record User(Pod pod, PersistentVolume by) {}

    enum Step {
        NONE,
        AWAIT_NODE,
        ATTACH,
        /** It can be on one node only, and is on another. */
        REFUSE,
        /** The attacher has failed, and goes on trying. */
        COMPLAIN,
        /** Tell the node that it is attached. */
        REPORT,
        /** The node is told that it is attached, which is not so. */
        WITHDRAW,
        AWAIT_UNMOUNT,
        DETACH
    }

    /**
     * @param elsewhere whether the volume has an attachment to another node, in whatever state
     * @param unneeded for how long there have been no users
     */
    Step next(boolean elsewhere, Duration unneeded) {
        boolean reported = node.filter(volume::isAttachedTo).isPresent();
        if (attachment.isEmpty()) {
            return reported ? Step.WITHDRAW : users.isEmpty() ? Step.NONE : first(elsewhere);
        }
        if (OwnerReferences.isTerminating(attachment.get())) {
            return reported ? Step.WITHDRAW : Step.NONE;
        }
        if (users.isEmpty()) {
            boolean held = node.filter(volume::isInUseOn)
                    .filter(user -> !isGivenUp(user, unneeded))
                    .isPresent();
            return held ? Step.AWAIT_UNMOUNT : Step.DETACH;
        }
        VolumeAttachmentStatus status = attachment.get().getStatus();
        if (status != null && Boolean.TRUE.equals(status.getAttached())) {
            return reported || node.isEmpty() ? Step.NONE : Step.REPORT;
        }
        if (reported) {
            return Step.WITHDRAW;
        }
        return status != null && status.getAttachError() != null ? Step.COMPLAIN : Step.NONE;
    }

    private Step first(boolean elsewhere) {
        if (node.isEmpty()) {
            return Step.AWAIT_NODE;
        }
        List<String> modes = users.get(0).by().getSpec().getAccessModes();
        boolean shared = modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
        return elsewhere && !shared ? Step.REFUSE : Step.ATTACH;
    }

    private static boolean isGivenUp(Node node, Duration unneeded) {
        boolean outOfService = node.getSpec() != null
                && node.getSpec().getTaints().stream().anyMatch(taint -> OUT_OF_SERVICE.equals(taint.getKey()));
        boolean ready = node.getStatus().getConditions().stream()
                .anyMatch(condition ->
                        "Ready".equals(condition.getType()) && ConditionAccessor.TRUE.equals(condition.getStatus()));
        return outOfService || (!ready && unneeded.compareTo(TIMEOUT) >= 0);
    }

    VolumeNodeAttachment with(Optional<Node> fresh) {
        return new VolumeNodeAttachment(volume, name, fresh, users, attachment);
    }
}
