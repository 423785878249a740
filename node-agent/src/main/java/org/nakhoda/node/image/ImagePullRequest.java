package org.nakhoda.node.image;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.node.spec.PodSpecs;

/**
 * An image that a container cannot start without.
 *
 * @param volume that is made of it; empty for the container's own
 * @param policy Always, IfNotPresent or Never
 */
public record ImagePullRequest(String container, String volume, String image, String policy) {
    /** The container's own first. */
    public static List<ImagePullRequest> of(Pod pod, Container container) {
        List<ImagePullRequest> wishes = new ArrayList<>();
        wishes.add(of(container, "", container.getImage(), container.getImagePullPolicy()));
        container.getVolumeMounts().stream()
                .map(VolumeMount::getName)
                .distinct()
                .forEach(name -> PodSpecs.imageVolume(pod, name)
                        .ifPresent(source ->
                                wishes.add(of(container, name, source.getReference(), source.getPullPolicy()))));
        return wishes;
    }

    private static ImagePullRequest of(Container container, String volume, String given, String policy) {
        String image = given == null ? "" : given.strip();
        return new ImagePullRequest(
                container.getName(),
                volume,
                image,
                policy == null || policy.isEmpty() ? ImageReferences.defaultPolicy(image) : policy);
    }
}
