package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.nakhoda.client.pod.ResourceQuantities;

/**
 * What one container asks for of an extended resource.
 *
 * @param name as Kubernetes calls the request for devices that stands for it
 * @param brief whether the container has ended before the next one starts
 */
public record ExtendedResourceRequest(String name, String container, boolean brief, String resource, long count) {
    /** In the order in which the containers start. */
    static List<ExtendedResourceRequest> of(PodSpec spec, List<Container> containers) {
        List<ExtendedResourceRequest> all = new ArrayList<>();
        for (int index = 0; index < containers.size(); index++) {
            Container container = containers.get(index);
            if (container.getResources() == null
                    || container.getResources().getRequests().keySet().stream()
                            .noneMatch(ExtendedResourceRequest::isExtended)) {
                continue;
            }
            boolean brief = index < spec.getInitContainers().size() && !"Always".equals(container.getRestartPolicy());
            int place = 0;
            for (var asked : new TreeMap<>(container.getResources().getRequests()).entrySet()) {
                long count = ResourceQuantities.of(asked.getValue()).value();
                if (isExtended(asked.getKey()) && count > 0) {
                    String name = "container-" + index + "-request-" + place;
                    all.add(new ExtendedResourceRequest(name, container.getName(), brief, asked.getKey(), count));
                }
                place++;
            }
        }
        return List.copyOf(all);
    }

    private static boolean isExtended(String resource) {
        return resource.indexOf('/') > 0;
    }
}
