package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClaimConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.device.DeviceAllocator.ChosenDevice;

/** The devices that were found for some claims on one node. */
public final class DeviceAllocation {
    private static final int MOST_ALTERNATIVES = 8;

    private final List<ResourceClaim> claims;
    private final List<ChosenDevice> picks;
    private final String node;

    DeviceAllocation(List<ResourceClaim> claims, List<ChosenDevice> picks, String node) {
        this.claims = claims;
        this.picks = picks;
        this.node = node;
    }

    static DeviceClaim wanted(ResourceClaim claim) {
        return Objects.requireNonNullElseGet(claim.getSpec().getDevices(), DeviceClaim::new);
    }

    /** The higher, the earlier the alternatives that were found. */
    public long preference() {
        Map<String, Integer> byRequest = new HashMap<>();
        picks.forEach(pick -> byRequest.put(
                pick.claim().getMetadata().getName() + "/" + pick.demand().name(),
                pick.demand().name().contains("/") ? MOST_ALTERNATIVES - pick.alternative() : 0));
        return byRequest.values().stream().mapToLong(Integer::longValue).sum();
    }

    /** What each claim's status is to say. */
    @SuppressWarnings("ReferenceEquality")
    public Map<ObjectName, AllocationResult> results() {
        Map<ObjectName, AllocationResult> results = new HashMap<>();
        for (ResourceClaim claim : claims) {
            List<ChosenDevice> own =
                    picks.stream().filter(pick -> pick.claim() == claim).toList();
            AllocationResult result = new AllocationResult();
            result.setDevices(new DeviceAllocationResult(
                    configuration(
                            claim,
                            own.stream().map(ChosenDevice::demand).distinct().toList()),
                    own.stream().map(DeviceAllocation::result).toList()));
            result.setNodeSelector(nodes(own.stream().map(ChosenDevice::offer).toList()));
            results.put(ObjectName.of(claim), result);
        }
        return results;
    }

    private static DeviceRequestAllocationResult result(ChosenDevice pick) {
        DeviceRequestAllocationResult result = new DeviceRequestAllocationResult();
        result.setRequest(pick.demand().name());
        result.setDriver(pick.offer().id().driver());
        result.setPool(pick.offer().id().pool());
        result.setDevice(pick.offer().id().device());
        result.setAdminAccess(pick.demand().administers() ? true : null);
        result.setTolerations(pick.demand().wanted().getTolerations());
        result.setBindingConditions(pick.offer().device().getBindingConditions());
        result.setBindingFailureConditions(pick.offer().device().getBindingFailureConditions());
        result.setShareID(pick.holding().share());
        pick.holding().consumed().asMap().forEach((name, amount) -> result.getConsumedCapacity()
                .put(name, new Quantity(amount.toString())));
        return result;
    }

    /** That of the classes first, for drivers let the later one win. */
    private static List<DeviceAllocationConfiguration> configuration(
            ResourceClaim claim, List<DeviceRequestAlternative> demands) {
        List<DeviceAllocationConfiguration> all = new ArrayList<>();
        for (DeviceRequestAlternative demand : demands) {
            demand.deviceClass()
                    .getSpec()
                    .getConfig()
                    .forEach(one -> all.add(
                            new DeviceAllocationConfiguration(one.getOpaque(), List.of(demand.name()), "FromClass")));
        }
        for (DeviceClaimConfiguration one : wanted(claim).getConfig()) {
            if (one.getRequests().isEmpty() || demands.stream().anyMatch(demand -> demand.isAmong(one.getRequests()))) {
                all.add(new DeviceAllocationConfiguration(one.getOpaque(), one.getRequests(), "FromClaim"));
            }
        }
        return all;
    }

    /** Those that reach all the devices; null for every node. A slice's selector has one term. */
    private NodeSelector nodes(List<PublishedDevice> offers) {
        if (offers.stream()
                .anyMatch(offer -> offer.nodeName() != null
                        || Boolean.TRUE.equals(offer.device().getBindsToNode()))) {
            var name = new NodeSelectorRequirement("metadata.name", "In", List.of(node));
            return new NodeSelector(List.of(new NodeSelectorTerm(List.of(), List.of(name))));
        }
        List<NodeSelectorTerm> terms = offers.stream()
                .map(PublishedDevice::nodeSelector)
                .filter(Objects::nonNull)
                .flatMap(selector -> selector.getNodeSelectorTerms().stream())
                .toList();
        return terms.isEmpty()
                ? null
                : new NodeSelector(List.of(new NodeSelectorTerm(
                        terms.stream()
                                .flatMap(term -> term.getMatchExpressions().stream())
                                .distinct()
                                .toList(),
                        terms.stream()
                                .flatMap(term -> term.getMatchFields().stream())
                                .distinct()
                                .toList())));
    }
}
