package org.nakhoda.node.resourcemanager;

import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceHealth;
import io.fabric8.kubernetes.api.model.ResourceStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A container's {@code allocatedResourcesStatus}. */
public final class AllocatedResourcesStatus {
    private AllocatedResourcesStatus() {}

    /** Takes the place of what is said of this resource. */
    public static void add(PodStatus status, String container, String resource, List<ResourceHealth> devices) {
        Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(one -> one.getName().equals(container))
                .forEach(one -> one.setAllocatedResourcesStatus(Stream.concat(
                                one.getAllocatedResourcesStatus().stream()
                                        .filter(old -> !old.getName().equals(resource)),
                                Stream.of(new ResourceStatus(resource, devices)))
                        .sorted(Comparator.comparing(ResourceStatus::getName))
                        .toList()));
    }
}
