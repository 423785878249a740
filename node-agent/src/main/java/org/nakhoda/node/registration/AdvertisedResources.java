package org.nakhoda.node.registration;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Objects;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** Extended resources that an administrator adds to a node's {@code status.capacity}. The agent makes them allocatable. */
final class AdvertisedResources {
    private AdvertisedResources() {}

    /**
     * @param own what the agent reports, including its device plugins' resources
     * @return a merge patch for {@code status.allocatable}; empty if that is right
     */
    static ObjectNode allocatablePatch(NodeStatus stored, NodeStatus own) {
        ObjectNode patch = Json.object();
        Stream.concat(stored.getCapacity().keySet().stream(), stored.getAllocatable().keySet().stream())
                .filter(name -> name.contains("/") && !own.getCapacity().containsKey(name))
                .forEach(name -> {
                    Quantity capacity = stored.getCapacity().get(name);
                    if (!Objects.equals(capacity, stored.getAllocatable().get(name))) {
                        patch.put(name, capacity == null ? null : capacity.toString());
                    }
                });
        return patch;
    }
}
