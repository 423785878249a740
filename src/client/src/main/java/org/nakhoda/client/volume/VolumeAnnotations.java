package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;

/** Annotations by which binder, scheduler and provisioners talk to each other. */
public final class VolumeAnnotations {
    /** On a claim: that it was bound once, so that a missing volume means lost data. */
    public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    /** On the side of a binding that the binder filled in, and may empty again. */
    public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /** On a claim: the node of its first consumer. A provisioner that can't serve there removes it. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** On a claim: who is to make its volume. */
    public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** The same for provisioners that know only the older name. */
    public static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

    /** On a claim: who lets its volume grow. */
    public static final String RESIZER = "volume.kubernetes.io/storage-resizer";

    /** On a volume: who made it, and so removes it. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    private VolumeAnnotations() {}

    /** An annotation's value; empty if there is none. */
    public static String of(HasMetadata object, String annotation) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(annotation, "");
    }

    public static boolean has(HasMetadata object, String annotation) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(annotation);
    }
}
