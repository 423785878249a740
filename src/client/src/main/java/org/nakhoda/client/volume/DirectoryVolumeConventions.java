package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How controllers and agents speak of a directory that is a volume.
 *
 * <p>Its path in the PersistentVolume is relative to the data directory of the node's agent. Only the agent knows where that
 * is: nodes may differ in it, and it may move while the node is down.
 *
 * <p>A directory is removed by word and answer, as an annotation of its Node: the controller asks ({@link #REMOVE}), the agent
 * does it whenever it is there and says so ({@link #REMOVED}), and only then does the PersistentVolume go. An agent never takes
 * the absence of an object for leave to delete: after the restore of an old backup much is absent. And it needs no right but the one
 * to write its own Node.
 */
public final class DirectoryVolumeConventions {
    public static final String REMOVE = "remove";
    public static final String REMOVED = "removed";

    /** Annotation of a PersistentVolume: a pod has had its directory, so a missing one means lost data. */
    public static final String USED = "nakhoda.org/directory-used";

    public static final String PROVISIONER = "nakhoda.org/node-directory";

    private static final String VOLUME = "pvc-";
    private static final String DIRECTORY = "volumes/";
    private static final String ANNOTATIONS = "volumes.nakhoda.org/";
    private static final Pattern UID = Pattern.compile("[0-9A-Za-z][0-9A-Za-z-]{0,62}");

    private DirectoryVolumeConventions() {}

    /** The path of the volume of the claim with this uid. */
    public static String path(String claimUid) {
        return DIRECTORY + claimUid;
    }

    /** The claim's uid in a path; empty if the path is none of a node's directories. */
    public static Optional<String> uid(String path) {
        return path != null && path.startsWith(DIRECTORY)
                ? valid(path.substring(DIRECTORY.length()))
                : Optional.empty();
    }

    public static String volumeName(String claimUid) {
        return VOLUME + claimUid;
    }

    /** The reverse of {@link #volumeName}; empty for volumes with names of another form. */
    public static Optional<String> claimUid(String volumeName) {
        return volumeName.startsWith(VOLUME) ? valid(volumeName.substring(VOLUME.length())) : Optional.empty();
    }

    /** The annotation of a Node that is about the directory. */
    public static String annotation(String claimUid) {
        return ANNOTATIONS + claimUid;
    }

    /** The claim's uid in the name of a Node's annotation; empty if the annotation is about something else. */
    public static Optional<String> annotated(String annotation) {
        return annotation.startsWith(ANNOTATIONS)
                ? valid(annotation.substring(ANNOTATIONS.length()))
                : Optional.empty();
    }

    /** What stands about the directory at its node: one of the words above, or nothing. */
    public static String word(Node node, String claimUid) {
        return VolumeAnnotations.of(node, annotation(claimUid));
    }

    private static Optional<String> valid(String uid) {
        return Optional.of(uid).filter(text -> UID.matcher(text).matches());
    }
}
