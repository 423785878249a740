package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.Counter;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCounterConsumption;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSliceSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.ResourceQuantities;

/**
 * The devices of one pool of one driver, by the slices of its newest generation.
 *
 * @param complete whether all those slices are there; nothing is taken from a pool before
 * @param counters what devices share that are parts of one, by set and name
 */
record DevicePool(List<PublishedDevice> offers, boolean complete, Map<String, Map<String, Counter>> counters) {
    static DevicePool of(Collection<ResourceSliceSpec> all, Collection<DeviceTaintRule> rules) {
        long generation = all.stream().mapToLong(DevicePool::generation).max().orElseThrow();
        List<ResourceSliceSpec> slices =
                all.stream().filter(slice -> generation(slice) == generation).toList();
        Map<String, Map<String, Counter>> counters = new HashMap<>();
        slices.forEach(
                slice -> slice.getSharedCounters().forEach(set -> counters.put(set.getName(), set.getCounters())));
        return new DevicePool(
                slices.stream()
                        .flatMap(slice ->
                                slice.getDevices().stream().map(device -> new PublishedDevice(device, slice, rules)))
                        .toList(),
                slices.size() == slices.get(0).getPool().getResourceSliceCount(),
                counters);
    }

    private static long generation(ResourceSliceSpec slice) {
        return Objects.requireNonNullElse(slice.getPool().getGeneration(), 0L);
    }

    /** Whether the counters suffice for one more device beside those that are taken. */
    boolean affords(PublishedDevice more, Predicate<DeviceId> taken) {
        for (DeviceCounterConsumption use : more.device().getConsumesCounters()) {
            for (String counter : use.getCounters().keySet()) {
                Counter there =
                        counters.getOrDefault(use.getCounterSet(), Map.of()).get(counter);
                Quantity used = offers.stream()
                        .filter(offer -> offer == more || taken.test(offer.id()))
                        .flatMap(offer -> offer.device().getConsumesCounters().stream())
                        .filter(other -> other.getCounterSet().equals(use.getCounterSet()))
                        .map(other -> other.getCounters().get(counter))
                        .filter(Objects::nonNull)
                        .map(amount -> ResourceQuantities.of(amount.getValue()))
                        .reduce(Quantity.ZERO, Quantity::add);
                if (there == null || used.compareTo(ResourceQuantities.of(there.getValue())) > 0) {
                    return false;
                }
            }
        }
        return true;
    }
}
