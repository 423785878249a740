package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.ResourceQuantities;

/**
 * What one claim has of one device.
 *
 * @param share null if it has the device for itself
 * @param consumed of the device's capacities, by a share
 */
public record AllocatedDeviceShare(DeviceId device, String share, ResourceList consumed) {
    /** What an allocation keeps from others: an administrator's access does not. */
    public static Stream<AllocatedDeviceShare> of(AllocationResult allocation) {
        return allocation == null || allocation.getDevices() == null
                ? Stream.empty()
                : allocation.getDevices().getResults().stream()
                        .filter(result -> !Boolean.TRUE.equals(result.getAdminAccess()))
                        .map(result -> new AllocatedDeviceShare(
                                new DeviceId(result.getDriver(), result.getPool(), result.getDevice()),
                                result.getShareID(),
                                ResourceQuantities.of(result.getConsumedCapacity())));
    }
}
