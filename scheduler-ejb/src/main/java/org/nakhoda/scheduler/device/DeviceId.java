package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import java.util.stream.Stream;

/** A device's name in the whole cluster. */
public record DeviceId(String driver, String pool, String device) {
    /** Those that an allocation keeps from others: an administrator's access does not. */
    public static Stream<DeviceId> takenBy(AllocationResult allocation) {
        return allocation == null || allocation.getDevices() == null
                ? Stream.empty()
                : allocation.getDevices().getResults().stream()
                        .filter(result -> !Boolean.TRUE.equals(result.getAdminAccess()))
                        .map(result -> new DeviceId(result.getDriver(), result.getPool(), result.getDevice()));
    }
}
