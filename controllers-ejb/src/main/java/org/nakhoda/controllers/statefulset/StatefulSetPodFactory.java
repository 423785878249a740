package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.controllers.pod.PodControl;

/** The pods of a StatefulSet, and their claims, as they are made. */
final class StatefulSetPodFactory {
    static final String REVISION = "controller-revision-hash";
    private static final String NAME = "statefulset.kubernetes.io/pod-name";
    private static final String INDEX = "apps.kubernetes.io/pod-index";

    private StatefulSetPodFactory() {}

    /** The name of the revision from which a pod was made; null if it does not say. */
    static String revision(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null ? null : labels.get(REVISION);
    }

    /** Whether a pod has lost the labels by which one of many is chosen, or never had them. */
    static boolean lacksIdentity(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null || !pod.getMetadata().getName().equals(labels.get(NAME));
    }

    /** The labels that tell a pod of a set from the others. */
    static Map<String, String> identity(Pod pod, int ordinal) {
        return Map.of(NAME, pod.getMetadata().getName(), INDEX, Integer.toString(ordinal));
    }

    static Pod pod(StatefulSet set, PodTemplateSpec template, String revision, int ordinal) {
        String name = Ordinals.of(set).podName(ordinal);
        Pod pod = PodControl.fromTemplate(set, template);
        return new PodBuilder(pod)
                .editMetadata()
                .withName(name)
                .addToLabels(NAME, name)
                .addToLabels(INDEX, Integer.toString(ordinal))
                .addToLabels(REVISION, revision)
                .endMetadata()
                .editSpec()
                .withHostname(name)
                .withSubdomain(set.getSpec().getServiceName())
                .withVolumes(volumes(set, pod.getSpec().getVolumes(), ordinal))
                .endSpec()
                .build();
    }

    /** A claim of the set takes the place of a volume with its name. */
    private static List<Volume> volumes(StatefulSet set, List<Volume> declared, int ordinal) {
        List<PersistentVolumeClaim> templates = set.getSpec().getVolumeClaimTemplates();
        Set<String> claimed = templates.stream()
                .map(template -> template.getMetadata().getName())
                .collect(Collectors.toSet());
        List<Volume> volumes = new ArrayList<>();
        for (PersistentVolumeClaim template : templates) {
            volumes.add(new VolumeBuilder()
                    .withName(template.getMetadata().getName())
                    .withNewPersistentVolumeClaim()
                    .withClaimName(claimName(set, template, ordinal))
                    .endPersistentVolumeClaim()
                    .build());
        }
        declared.stream().filter(volume -> !claimed.contains(volume.getName())).forEach(volumes::add);
        return volumes;
    }

    /** The claims of one pod. */
    static List<PersistentVolumeClaim> claims(StatefulSet set, int ordinal) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .map(template -> new PersistentVolumeClaimBuilder(template)
                        .editMetadata()
                        .withName(claimName(set, template, ordinal))
                        .withNamespace(set.getMetadata().getNamespace())
                        .addToLabels(set.getSpec().getSelector().getMatchLabels())
                        .endMetadata()
                        .withStatus(null)
                        .build())
                .toList();
    }

    private static String claimName(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
        return template.getMetadata().getName() + "-" + Ordinals.of(set).podName(ordinal);
    }
}
