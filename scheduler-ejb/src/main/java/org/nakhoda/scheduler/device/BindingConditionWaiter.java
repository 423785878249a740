package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.resource.v1.AllocatedDeviceStatus;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;

/**
 * Waits, without a thread, for devices that a driver has to attach before their pod is bound. The device names its binding conditions,
 * and the driver sets them in the claim's status.
 */
public final class BindingConditionWaiter {
    private final Function<ObjectName, Optional<ResourceClaim>> claims;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final Set<ObjectName> overdue = ConcurrentHashMap.newKeySet();

    private record Waiting(ObjectName claim, CompletableFuture<Void> ready) {}

    BindingConditionWaiter(Function<ObjectName, Optional<ResourceClaim>> claims) {
        this.claims = claims;
    }

    /** Of a claim that has its devices. Completes exceptionally if they fail, are taken away, or are not ready in time. */
    public CompletableFuture<Void> ready(ObjectName claim, Duration limit) {
        Waiting one = new Waiting(claim, new CompletableFuture<>());
        // before the claim is read, so that no answer is missed
        waiting.add(one);
        look(one);
        return one.ready().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).handle((done, fault) -> {
            waiting.remove(one);
            if (fault instanceof TimeoutException) {
                overdue.add(claim);
                throw new IllegalStateException("device binding timeout: claim=" + claim.name());
            } else if (fault != null) {
                throw new IllegalStateException(fault.getMessage(), fault);
            }
            return done;
        });
    }

    /** Whether a claim that has its devices needs others. */
    public boolean inVain(ResourceClaim claim) {
        return failure(claim).isPresent() || overdue.contains(ObjectName.of(claim));
    }

    /** After the cache shows it. */
    void changed(ObjectName name) {
        if (overdue.contains(name)
                && claims.apply(name).filter(BindingConditionWaiter::waits).isEmpty()) {
            overdue.remove(name);
        }
        waiting.stream().filter(one -> one.claim().equals(name)).forEach(this::look);
    }

    private void look(Waiting one) {
        Optional<ResourceClaim> claim = claims.apply(one.claim()).filter(it -> DeviceCache.allocation(it) != null);
        Optional<String> fault = claim.isEmpty()
                ? Optional.of("has lost its allocated devices")
                : failure(claim.get())
                        .map(why -> "reason=" + why.getReason() + ", message=\"" + why.getMessage() + "\"");
        if (fault.isPresent()) {
            one.ready()
                    .completeExceptionally(new IllegalStateException(
                            "device binding failed: claim=" + one.claim().name() + ", " + fault.get()));
        } else if (!waits(claim.get())) {
            one.ready().complete(null);
        }
    }

    private static boolean waits(ResourceClaim claim) {
        return devices(claim).anyMatch(device -> !holding(claim, device)
                .map(Condition::getType)
                .toList()
                .containsAll(device.getBindingConditions()));
    }

    private static Optional<Condition> failure(ResourceClaim claim) {
        return devices(claim)
                .flatMap(device -> holding(claim, device).filter(condition -> device.getBindingFailureConditions()
                        .contains(condition.getType())))
                .findFirst();
    }

    private static Stream<DeviceRequestAllocationResult> devices(ResourceClaim claim) {
        return Optional.ofNullable(DeviceCache.allocation(claim)).map(AllocationResult::getDevices).stream()
                .flatMap(devices -> devices.getResults().stream());
    }

    /** The conditions that are true of one device. */
    private static Stream<Condition> holding(ResourceClaim claim, DeviceRequestAllocationResult device) {
        return claim.getStatus().getDevices().stream()
                .filter(status -> status.getDriver().equals(device.getDriver())
                        && status.getPool().equals(device.getPool())
                        && status.getDevice().equals(device.getDevice())
                        && Objects.equals(status.getShareID(), device.getShareID()))
                .map(AllocatedDeviceStatus::getConditions)
                .flatMap(List::stream)
                .filter(condition -> "True".equals(condition.getStatus()));
    }
}
