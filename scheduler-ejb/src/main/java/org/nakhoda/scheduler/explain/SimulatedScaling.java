package org.nakhoda.scheduler.explain;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.JsonNode;

/** Changes the number of a workload's pods in a {@link SchedulingSimulation}. */
final class SimulatedScaling {
    private final KubernetesClient client;
    private final Lister<Pod> pods;

    SimulatedScaling(KubernetesClient client, Lister<Pod> pods) {
        this.client = client;
        this.pods = pods;
    }

    /** @param wanted {@code spec.scale} of a WhatIf */
    void apply(JsonNode wanted, SchedulingSimulation simulation) {
        String kind = JsonTreeAccessors.text(wanted, "kind");
        String namespace = JsonTreeAccessors.text(wanted, "namespace");
        String name = JsonTreeAccessors.text(wanted, "name");
        int replicas = (int) JsonTreeAccessors.number(wanted, "replicas", 0);
        JsonNode spec = new UntypedObjectClient(client)
                .get(ObjectPath.of("apps/v1", kind.toLowerCase(Locale.ROOT) + "s", namespace, name))
                .orElseThrow(() ->
                        new NoSuchElementException(kind + " " + name + " not found in the namespace " + namespace))
                .path("spec");
        var selector = org.nakhoda.api.selector.LabelSelector.fromObject(spec.path("selector"));
        List<Pod> newestFirst = pods.inNamespace(namespace).stream()
                .filter(pod -> selector.matches(pod.getMetadata().getLabels())
                        && PodInfo.of(pod).life() == PodInfo.LifecycleState.LIVING)
                .sorted(Comparator.<Pod, String>comparing(
                                pod -> pod.getMetadata().getCreationTimestamp())
                        .thenComparing(pod -> pod.getMetadata().getName())
                        .reversed())
                .toList();
        newestFirst.stream()
                .sorted(Comparator.comparing(pod -> pod.getSpec().getNodeName() != null))
                .limit(Math.max(0, newestFirst.size() - replicas))
                .forEach(pod -> simulation.remove(pod, "scaled down"));
        Pod model = newestFirst.isEmpty() ? ofTemplate(spec.path("template"), namespace) : newestFirst.get(0);
        List<String> ownClaims = spec.path("volumeClaimTemplates")
                .valueStream()
                .map(claim -> JsonTreeAccessors.text(claim, "metadata", "name"))
                .toList();
        for (int number = newestFirst.size(); number < replicas; number++) {
            Pod more = SimulatedReplacementPods.like(model, name + "-(" + (number + 1) + ")");
            more.getSpec().getVolumes().removeIf(volume -> ownClaims.contains(volume.getName()));
            simulation.add(more);
        }
    }

    /** Of what admission adds to a pod only the priority is known here. */
    private Pod ofTemplate(JsonNode json, String namespace) {
        PodTemplateSpec template =
                client.getKubernetesSerialization().unmarshal(json.toString(), PodTemplateSpec.class);
        template.getMetadata().setNamespace(namespace);
        String priorityClass = template.getSpec().getPriorityClassName();
        client.scheduling().v1().priorityClasses().list().getItems().stream()
                .filter(one -> priorityClass == null
                        ? Boolean.TRUE.equals(one.getGlobalDefault())
                        : one.getMetadata().getName().equals(priorityClass))
                .forEach(one -> {
                    template.getSpec().setPriority(one.getValue());
                    template.getSpec().setPreemptionPolicy(one.getPreemptionPolicy());
                });
        for (Container container : template.getSpec().getContainers()) {
            if (container.getResources() != null) {
                container
                        .getResources()
                        .getLimits()
                        .forEach(container.getResources().getRequests()::putIfAbsent);
            }
        }
        return new Pod("v1", "Pod", template.getMetadata(), template.getSpec(), null);
    }
}
