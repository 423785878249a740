package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodContainers;
import org.nakhoda.client.pod.PodResourceRequirements;

/** What pods ask for of a resource, of which their use is a share. */
final class PodResourceRequests {
    private PodResourceRequests() {}

    /**
     * @param container the one to look at; empty for the whole pod
     * @return in thousandths, by the pods' names
     * @throws MetricUnavailableException if a container asks for nothing: nobody knows what its use is a share of
     */
    static Map<String, Long> of(Collection<Pod> pods, String resource, String container)
            throws MetricUnavailableException {
        Map<String, Long> requests = new HashMap<>();
        for (Pod pod : pods) {
            EffectivePodResources needs = PodResourceRequirements.of(pod.getSpec());
            requests.put(
                    pod.getMetadata().getName(),
                    container.isEmpty() && needs.requestsAsWhole()
                            ? ofWhole(pod, needs.requests(), resource)
                            : ofContainers(pod, resource, container));
        }
        return requests;
    }

    /** A pod that asks for something itself need not do so for everything, nor each of its containers. */
    private static long ofWhole(Pod pod, ResourceList requests, String resource) throws MetricUnavailableException {
        if (!requests.has(resource)) {
            throw new MetricUnavailableException("missing pod-level request for " + resource + " in Pod "
                    + pod.getMetadata().getName());
        }
        return requests.get(resource).milliValue();
    }

    private static long ofContainers(Pod pod, String resource, String only) throws MetricUnavailableException {
        List<Container> containers = PodContainers.lasting(pod.getSpec())
                .filter(container -> only.isEmpty() || only.equals(container.getName()))
                .toList();
        if (containers.isEmpty() && !only.isEmpty()) {
            throw new MetricUnavailableException("container " + only + " not found in Pod "
                    + pod.getMetadata().getName());
        }
        long sum = 0;
        for (Container container : containers) {
            ResourceList asked = PodResourceRequirements.requirements(container).requests();
            if (!asked.has(resource)) {
                throw new MetricUnavailableException("missing request for " + resource + " in container "
                        + container.getName() + " of Pod " + pod.getMetadata().getName());
            }
            sum += asked.get(resource).milliValue();
        }
        return sum;
    }
}
