package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector;
import io.fabric8.kubernetes.api.model.resource.v1.ExactDeviceRequest;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.client.pod.Tolerations;

/**
 * One way to satisfy a request of a claim: its only one, or one of its {@code firstAvailable}.
 *
 * @param name as results have it: the request's, and after a slash the alternative's
 */
record DeviceRequestAlternative(String name, ExactDeviceRequest wanted, DeviceClass deviceClass) {
    /**
     * In the order of preference.
     *
     * @throws NoSuchElementException naming a class that does not exist
     */
    static List<DeviceRequestAlternative> of(DeviceRequest request, DeviceCache cache) {
        if (request.getExactly() != null) {
            return List.of(of(request.getName(), request.getExactly(), cache));
        }
        return request.getFirstAvailable().stream()
                .map(one -> {
                    ExactDeviceRequest wanted = new ExactDeviceRequest();
                    wanted.setDeviceClassName(one.getDeviceClassName());
                    wanted.setAllocationMode(one.getAllocationMode());
                    wanted.setCount(one.getCount());
                    wanted.setSelectors(one.getSelectors());
                    wanted.setTolerations(one.getTolerations());
                    wanted.setCapacity(one.getCapacity());
                    return of(request.getName() + "/" + one.getName(), wanted, cache);
                })
                .toList();
    }

    private static DeviceRequestAlternative of(String name, ExactDeviceRequest wanted, DeviceCache cache) {
        return new DeviceRequestAlternative(
                name,
                wanted,
                cache.deviceClass(wanted.getDeviceClassName())
                        .orElseThrow(() -> new NoSuchElementException("request " + name + ": device class "
                                + wanted.getDeviceClassName() + " does not exist")));
    }

    boolean wantsAll() {
        return "All".equals(wanted.getAllocationMode());
    }

    long count() {
        return Objects.requireNonNullElse(wanted.getCount(), 1L);
    }

    boolean administers() {
        return Boolean.TRUE.equals(wanted.getAdminAccess());
    }

    /** @param requests as a constraint or a configuration names them; none stands for all */
    boolean isAmong(List<String> requests) {
        return requests.isEmpty() || requests.stream().anyMatch(one -> name.equals(one) || name.startsWith(one + "/"));
    }

    boolean selects(PublishedDevice offer) throws ExpressionException {
        for (List<DeviceSelector> selectors : List.of(deviceClass.getSpec().getSelectors(), wanted.getSelectors())) {
            for (DeviceSelector selector : selectors) {
                if (!offer.isSelectedBy(selector.getCel().getExpression())) {
                    return false;
                }
            }
        }
        return capacity().entrySet().stream().allMatch(least -> offer.hasCapacity(least.getKey(), least.getValue()));
    }

    private Map<String, Quantity> capacity() {
        return wanted.getCapacity() == null
                ? Map.of()
                : ResourceQuantities.of(wanted.getCapacity().getRequests()).asMap();
    }

    /** What a claim would have of a device by this; empty if the device gives no such share. */
    Optional<AllocatedDeviceShare> holding(ResourceClaim claim, PublishedDevice offer) {
        if (!offer.isShared()) {
            return Optional.of(new AllocatedDeviceShare(offer.id(), null, ResourceList.EMPTY));
        }
        String share = String.join(
                "/", claim.getMetadata().getUid(), claim.getMetadata().getName(), name);
        return offer.portions(capacity())
                .map(portions -> new AllocatedDeviceShare(
                        offer.id(),
                        UUID.nameUUIDFromBytes(share.getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        portions));
    }

    boolean tolerates(PublishedDevice offer) {
        return offer.taints().stream()
                .filter(taint -> !"None".equals(taint.getEffect()))
                .allMatch(taint -> wanted.getTolerations().stream()
                        .anyMatch(one -> Tolerations.tolerates(
                                new Toleration(one.getEffect(), one.getKey(), one.getOperator(), null, one.getValue()),
                                new Taint(taint.getEffect(), taint.getKey(), null, taint.getValue()))));
    }
}
