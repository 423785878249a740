package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.ResourceHealth;
import io.fabric8.kubernetes.api.model.ResourceHealthBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.dra.v1alpha1.HealthReport;

/** What drivers have said of their devices, for as long as they say that it holds. Each change answers whether a status may differ now. */
final class DeviceHealth {
    private static final long USUAL_SECONDS = 30;
    private static final long LONGEST_MESSAGE = 1024;

    private record Name(String driver, String pool, String device) {}

    private record ReportedHealth(String health, String message, Instant until) {}

    private final Map<Name, ReportedHealth> known = new ConcurrentHashMap<>();

    boolean take(String driver, HealthReport report, Instant now) {
        boolean changed = false;
        for (HealthReport.Device one : report.getDevicesList()) {
            long seconds = Math.min(Integer.MAX_VALUE, one.getHealthCheckTimeoutSeconds());
            String health =
                    switch (one.getHealth()) {
                        case HEALTHY -> "Healthy";
                        case UNHEALTHY -> "Unhealthy";
                        case UNKNOWN, UNRECOGNIZED -> "Unknown";
                    };
            String message = one.getMessage()
                    .codePoints()
                    .limit(LONGEST_MESSAGE)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            ReportedHealth before = known.put(
                    new Name(
                            driver,
                            one.getDevice().getPoolName(),
                            one.getDevice().getDeviceName()),
                    new ReportedHealth(
                            health, message, now.plus(Timestamps.bounded(seconds > 0 ? seconds : USUAL_SECONDS))));
            changed |= before == null || !before.health.equals(health) || !before.message.equals(message);
        }
        return changed;
    }

    boolean forget(String driver) {
        return known.keySet().removeIf(name -> name.driver.equals(driver));
    }

    boolean expire(Instant now) {
        return known.values().removeIf(said -> said.until.isBefore(now));
    }

    ResourceHealth of(ClaimPreparationRecord.Prepared device) {
        Optional<ReportedHealth> said =
                Optional.ofNullable(known.get(new Name(device.driver(), device.pool(), device.device())));
        return new ResourceHealthBuilder()
                .withResourceID(device.cdiIds().stream()
                        .findFirst()
                        .orElse(device.driver() + "/" + device.pool() + "/" + device.device()))
                .withHealth(said.map(ReportedHealth::health).orElse("Unknown"))
                .withMessage(said.map(ReportedHealth::message)
                        .filter(text -> !text.isEmpty())
                        .orElse(null))
                .build();
    }
}
