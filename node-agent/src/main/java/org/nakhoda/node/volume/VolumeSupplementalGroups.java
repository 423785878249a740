package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.node.objects.ReferencedObjects;

/**
 * The supplemental groups that a pod gets from the annotation {@code pv.beta.kubernetes.io/gid} of its PersistentVolumes. They are saved
 * with the pod's files, so that its containers can restart while the API server is down.
 */
public final class VolumeSupplementalGroups {
    private static final String ANNOTATION = "pv.beta.kubernetes.io/gid";

    private VolumeSupplementalGroups() {}

    /** Once for each pod, after its claims are bound. As in Kubernetes, a value that is no group ID is ignored. */
    static void save(Pod pod, PodDirectoryLayout files, ReferencedObjects objects) throws IOException {
        Path file = files.volumeGroups(pod.getMetadata().getUid());
        if (PodVolumeClaims.of(pod).isEmpty() || Files.exists(file)) {
            return;
        }
        List<String> groups;
        try {
            groups = PodVolumeClaims.of(pod).stream()
                    .flatMap(use ->
                            objects.claim(use.claim().namespace(), use.claim().name()).stream())
                    .flatMap(claim -> objects.volume(claim.getSpec().getVolumeName()).stream())
                    .map(volume -> VolumeAnnotations.of(volume, ANNOTATION))
                    .filter(text -> text.matches("[0-9]{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE)
                    .distinct()
                    .toList();
        } catch (KubernetesClientException e) {
            if (pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase())) {
                return; // An earlier release has started it, without these groups.
            }
            throw new IOException("the API server request failed: " + e.getMessage(), e);
        }
        Files.createDirectories(file.getParent());
        Path written = Files.write(file.resolveSibling(file.getFileName() + ".new"), groups);
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }

    public static List<Long> of(Pod pod, PodDirectoryLayout files) throws IOException {
        Path file = files.volumeGroups(pod.getMetadata().getUid());
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Long::valueOf).toList()
                : List.of();
    }
}
