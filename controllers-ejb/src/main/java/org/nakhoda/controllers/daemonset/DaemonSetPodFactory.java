package org.nakhoda.controllers.daemonset;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** The pods of a DaemonSet as they are made. The scheduler binds them: each may run on one node only. */
final class DaemonSetPodFactory {
    static final String HASH = "controller-revision-hash";
    private static final String GENERATION = "pod-template-generation";
    private static final String DECLARED_GENERATION = "deprecated.daemonset.template.generation";
    private static final String NODE_NAME = "metadata.name";

    private DaemonSetPodFactory() {}

    static Pod forNode(DaemonSet set, Pod fromTemplate, String hash, String node) {
        Map<String, String> annotations = set.getMetadata().getAnnotations();
        String generation = annotations == null ? null : annotations.get(DECLARED_GENERATION);
        PodBuilder pod = new PodBuilder(fromTemplate)
                .editMetadata()
                .addToLabels(HASH, hash)
                .endMetadata()
                .editSpec()
                .withTolerations(tolerations(fromTemplate.getSpec()))
                .editOrNewAffinity()
                .editOrNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .withNodeSelectorTerms(new NodeSelectorTermBuilder()
                        .addNewMatchField()
                        .withKey(NODE_NAME)
                        .withOperator("In")
                        .withValues(node)
                        .endMatchField()
                        .build())
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .endAffinity()
                .endSpec();
        return generation == null
                ? pod.build()
                : pod.editMetadata()
                        .addToLabels(GENERATION, generation)
                        .endMetadata()
                        .build();
    }

    /** What a daemon endures: nodes that are not ready, short of something, or cordoned, for it may be what mends them. */
    static List<Toleration> tolerations(PodSpec spec) {
        List<Toleration> always = new ArrayList<>();
        Stream.of("not-ready", "unreachable")
                .map(key -> tolerating(key, Tolerations.NO_EXECUTE))
                .forEach(always::add);
        Stream.of("disk-pressure", "memory-pressure", "pid-pressure", "unschedulable")
                .map(key -> tolerating(key, Tolerations.NO_SCHEDULE))
                .forEach(always::add);
        if (Boolean.TRUE.equals(spec.getHostNetwork())) {
            always.add(tolerating("network-unavailable", Tolerations.NO_SCHEDULE));
        }
        Stream<Toleration> declared = spec.getTolerations().stream()
                .map(toleration -> always.contains(forEver(toleration)) ? forEver(toleration) : toleration);
        return Stream.concat(declared, always.stream()).distinct().toList();
    }

    /** A time limit in the template would have the daemon evicted all the same. */
    private static Toleration forEver(Toleration toleration) {
        return new TolerationBuilder(toleration).withTolerationSeconds(null).build();
    }

    private static Toleration tolerating(String condition, String effect) {
        return new TolerationBuilder()
                .withKey("node.kubernetes.io/" + condition)
                .withOperator("Exists")
                .withEffect(effect)
                .build();
    }

    /** The node on which a pod runs or may run. */
    static Optional<String> node(Pod pod) {
        if (PodStatusAccessors.isScheduled(pod)) {
            return Optional.of(pod.getSpec().getNodeName());
        }
        return RequiredNodeAffinity.required(pod.getSpec()).stream()
                .flatMap(required -> required.getNodeSelectorTerms().stream())
                .flatMap(term -> term.getMatchFields().stream())
                .filter(field -> NODE_NAME.equals(field.getKey()))
                .map(NodeSelectorRequirement::getValues)
                .filter(values -> values.size() == 1)
                .map(values -> values.get(0))
                .findFirst();
    }

    static boolean isOf(Pod pod, String hash) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null && hash.equals(labels.get(HASH));
    }
}
