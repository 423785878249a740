package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.stream.Stream;
import org.nakhoda.client.pod.DeviceTaintRules;
import org.nakhoda.client.queue.ObjectName;

/** Reads from a ResourceClaim which devices it has and which pods use them. */
final class DeviceUsers {
    private DeviceUsers() {}

    static Stream<DeviceRequestAllocationResult> devices(ResourceClaim claim) {
        return claim.getStatus() == null
                        || claim.getStatus().getAllocation() == null
                        || claim.getStatus().getAllocation().getDevices() == null
                ? Stream.empty()
                : claim.getStatus().getAllocation().getDevices().getResults().stream();
    }

    static Stream<ObjectName> pods(ResourceClaim claim) {
        return claim.getStatus() == null
                ? Stream.empty()
                : claim.getStatus().getReservedFor().stream()
                        .filter(user -> "pods".equals(user.getResource()))
                        .map(user -> new ObjectName(claim.getMetadata().getNamespace(), user.getName()));
    }

    static boolean selects(DeviceTaintRule rule, DeviceRequestAllocationResult device) {
        return DeviceTaintRules.selects(rule, device.getDriver(), device.getPool(), device.getDevice());
    }
}
