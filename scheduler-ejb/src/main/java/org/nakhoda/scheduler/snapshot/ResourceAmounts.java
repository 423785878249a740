package org.nakhoda.scheduler.snapshot;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;

/**
 * An amount of each resource. CPU counts in thousandths of a core, everything else in its own unit (bytes, pieces).
 *
 * @param others extended resources and huge pages, by name; never holds zeros
 */
public record ResourceAmounts(long milliCpu, long memory, long ephemeralStorage, Map<String, Long> others) {
    public static final ResourceAmounts NONE = new ResourceAmounts(0, 0, 0, Map.of());

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";
    /** Counted by pods, not requested by them. */
    public static final String PODS = "pods";

    private static final Set<String> NAMED = Set.of(CPU, MEMORY, EPHEMERAL_STORAGE, PODS);

    /** Rounds up to whole units. */
    public static ResourceAmounts of(ResourceList list) {
        if (list.isEmpty()) {
            return NONE;
        }
        Map<String, Long> others = new HashMap<>();
        list.asMap().forEach((name, amount) -> {
            if (!NAMED.contains(name) && !amount.isZero()) {
                others.put(name, amount.value());
            }
        });
        return new ResourceAmounts(
                list.get(CPU).milliValue(),
                list.get(MEMORY).value(),
                list.get(EPHEMERAL_STORAGE).value(),
                Map.copyOf(others));
    }

    /** So much of one resource, in the units of this class. */
    public record Amount(String resource, long units) {
        @Override
        public String toString() {
            boolean bytes =
                    resource.equals(MEMORY) || resource.equals(EPHEMERAL_STORAGE) || resource.startsWith("hugepages-");
            return (resource.equals(CPU)
                            ? Quantity.ofMilli(units)
                            : bytes ? Quantity.ofBytes(units) : Quantity.of(units))
                    + " " + resource;
        }
    }

    public static boolean isExtended(String resource) {
        return !NAMED.contains(resource);
    }

    public long of(String resource) {
        return switch (resource) {
            case CPU -> milliCpu;
            case MEMORY -> memory;
            case EPHEMERAL_STORAGE -> ephemeralStorage;
            default -> others.getOrDefault(resource, 0L);
        };
    }

    /** Those that are not zero. */
    public Stream<Amount> amounts() {
        return Stream.concat(
                        Stream.of(CPU, MEMORY, EPHEMERAL_STORAGE),
                        others.keySet().stream().sorted())
                .map(resource -> new Amount(resource, of(resource)))
                .filter(amount -> amount.units() > 0);
    }

    public ResourceAmounts plus(ResourceAmounts more) {
        if (more == NONE) {
            return this;
        }
        return new ResourceAmounts(
                milliCpu + more.milliCpu,
                memory + more.memory,
                ephemeralStorage + more.ephemeralStorage,
                merge(others, more.others));
    }

    private static Map<String, Long> merge(Map<String, Long> a, Map<String, Long> b) {
        if (b.isEmpty()) {
            return a;
        }
        Map<String, Long> merged = new HashMap<>(a);
        b.forEach((name, amount) -> merged.merge(name, amount, Long::sum));
        return Map.copyOf(merged);
    }
}
