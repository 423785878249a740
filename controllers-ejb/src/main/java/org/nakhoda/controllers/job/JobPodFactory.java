package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** The pods of a Job as they are made. */
final class JobPodFactory {
    private static final String ENVIRONMENT = "JOB_COMPLETION_INDEX";
    private static final int LONGEST_PREFIX = 57;

    private JobPodFactory() {}

    /** Tracked until it has been counted. */
    static Pod tracked(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .addToFinalizers(JobAccessors.TRACKING)
                .endMetadata()
                .build();
    }

    /**
     * Puts the finalizer on a pod that others have made.
     *
     * @return the pod as it is then; empty if it is gone
     */
    static Optional<Pod> track(Pod pod, KubernetesClient client) {
        return patch(pod, "finalizers", client);
    }

    /**
     * Takes the finalizer from a pod, whatever else has changed in it.
     *
     * @return false if the pod is gone
     */
    static boolean release(Pod pod, KubernetesClient client) {
        return patch(pod, "$deleteFromPrimitiveList/finalizers", client).isPresent();
    }

    private static Optional<Pod> patch(Pod pod, String directive, KubernetesClient client) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("uid", pod.getMetadata().getUid())
                .putArray(directive)
                .add(JobAccessors.TRACKING);
        try {
            return Optional.of(
                    client.resource(pod).patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString()));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** With its completion index in its name, its labels, its host name and its containers' environment. */
    static Pod indexed(Job job, Pod pod, int index, IndexFailures failures) {
        String number = Integer.toString(index);
        String name = job.getMetadata().getName();
        String suffix = "-" + number;
        String stem = name.length() + suffix.length() > LONGEST_PREFIX
                ? name.substring(0, LONGEST_PREFIX - suffix.length())
                : name;
        Pod counted = IndexFailures.areCounted(job)
                ? new PodBuilder(pod)
                        .editMetadata()
                        .addToAnnotations(failures.annotations(index))
                        .endMetadata()
                        .build()
                : pod;
        return new PodBuilder(counted)
                .editMetadata()
                .withGenerateName(stem + suffix + "-")
                .addToAnnotations(JobAccessors.INDEX, number)
                .addToLabels(JobAccessors.INDEX, number)
                .endMetadata()
                .editSpec()
                .withHostname(name + suffix)
                .withContainers(withIndex(pod.getSpec().getContainers()))
                .withInitContainers(withIndex(pod.getSpec().getInitContainers()))
                .endSpec()
                .build();
    }

    private static List<Container> withIndex(List<Container> containers) {
        return containers.stream()
                .map(container -> container.getEnv().stream().anyMatch(env -> ENVIRONMENT.equals(env.getName()))
                        ? container
                        : new ContainerBuilder(container)
                                .addToEnv(new EnvVarBuilder()
                                        .withName(ENVIRONMENT)
                                        .withNewValueFrom()
                                        .withNewFieldRef("v1", "metadata.labels['" + JobAccessors.INDEX + "']")
                                        .endValueFrom()
                                        .build())
                                .build())
                .toList();
    }
}
