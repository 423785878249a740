package org.nakhoda.apiserver.registry.allocation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.apiserver.background.ResourceWatcher;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/**
 * The owners of all cluster IPs and node ports (stored Services, IPAddresses that users created, and writes in progress), and the ranges to
 * allocate from. The store is the truth; this follows its changes before each decision, so it is right after a start, a change of
 * leadership, and any way of deletion. Where Kubernetes' allocators race for IPAddress objects, here one writer decides in memory, and the
 * objects show what it decided.
 */
final class ServiceAllocationTable implements AutoCloseable {
    static final GroupResource SERVICES = GroupResource.core("services");
    static final GroupResource ADDRESSES = new GroupResource("networking.k8s.io", "ipaddresses");
    static final GroupResource RANGES = new GroupResource("networking.k8s.io", "servicecidrs");
    /** The ServiceCIDR that the cluster begins with. */
    static final String DEFAULT_RANGE = "kubernetes";

    private final ClusterStore store;
    private final RandomGenerator random;
    private final List<IpRange> configured;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<ResourceKey, AllocatedValues> held = new TreeMap<>();

    @GuardedBy("lock")
    private final Map<Object, Integer> uses = new HashMap<>();

    @GuardedBy("lock")
    private final Map<String, IpAddressObjectContent> records = new TreeMap<>();

    @GuardedBy("lock")
    private final Map<String, ServiceCidrRange> ranges = new TreeMap<>();

    @GuardedBy("lock")
    private final List<ResourceWatcher> followers;

    /** @param configured the cluster's own ranges, the primary family first: they count until there is a ServiceCIDR for them */
    ServiceAllocationTable(ClusterStore store, List<IpRange> configured, RandomGenerator random) {
        this.store = store;
        this.configured = List.copyOf(configured);
        this.random = random;
        this.followers = List.of(
                new ResourceWatcher(store, SERVICES, new Services()),
                new ResourceWatcher(store, ADDRESSES, new Addresses()),
                new ResourceWatcher(store, RANGES, new Ranges()));
    }

    /** Something that can be given out. */
    enum Taken {
        NO,
        YES
    }

    /** Numbered things. */
    interface Pool<T> {
        long size();

        /** The first number of the dynamic band. */
        long dynamicFrom();

        T at(long number);
    }

    /** What there is at a moment. */
    record View(
            Map<ResourceKey, AllocatedValues> held,
            Map<String, IpAddressObjectContent> records,
            Map<String, ServiceCidrRange> ranges) {}

    /** The families of this cluster's services, the primary one first. */
    List<Family> families() {
        return configured.stream().map(IpRange::family).toList();
    }

    /** Where new addresses of a family come from: the first ranges first. */
    List<IpRange> ranges(Family family) {
        synchronized (lock) {
            followLocked();
            List<IpRange> usable = new ArrayList<>();
            if (!ranges.containsKey(DEFAULT_RANGE)) {
                usable.addAll(configured);
            } else if (!ranges.get(DEFAULT_RANGE).leaving()) {
                usable.addAll(ranges.get(DEFAULT_RANGE).ranges());
            }
            ranges.values().stream()
                    .filter(range -> !range.leaving() && !range.name().equals(DEFAULT_RANGE))
                    .forEach(range -> usable.addAll(range.ranges()));
            usable.removeIf(range -> range.family() != family);
            return usable;
        }
    }

    View view() {
        synchronized (lock) {
            followLocked();
            return new View(new TreeMap<>(held), new TreeMap<>(records), new TreeMap<>(ranges));
        }
    }

    /**
     * Runs {@code signal} when anything changes of what a {@link #view} taken after this call shows; it may run more than
     * once, and must only hand over.
     */
    void onChange(Runnable signal) {
        synchronized (lock) {
            followLocked();
            followers.forEach(follower -> follower.onReady(signal));
        }
    }

    /** Takes one thing, an address or a port, unless somebody has it. */
    Taken take(Object thing) {
        synchronized (lock) {
            followLocked();
            if (uses.containsKey(thing)) {
                return Taken.YES;
            }
            uses.put(thing, 1);
            return Taken.NO;
        }
    }

    /** For trials, which take nothing from each other. */
    boolean isTaken(Object thing) {
        synchronized (lock) {
            followLocked();
            return uses.containsKey(thing);
        }
    }

    /**
     * Takes any free thing of a pool: of its upper, dynamic band if that has one, else of the lower band, which is left to
     * those who ask for a certain one.
     *
     * @return null if the pool is exhausted
     */
    <T> T takeAny(Pool<T> pool) {
        synchronized (lock) {
            followLocked();
            T found = freeLocked(pool, pool.dynamicFrom(), pool.size());
            if (found == null) {
                found = freeLocked(pool, 0, pool.dynamicFrom());
            }
            if (found != null) {
                uses.put(found, 1);
            }
            return found;
        }
    }

    @GuardedBy("lock")
    private <T> T freeLocked(Pool<T> pool, long from, long to) {
        if (from >= to) {
            return null;
        }
        long length = to - from;
        long start = random.nextLong(length);
        for (long i = 0; i < length; i++) {
            T candidate = pool.at(from + (start + i) % length);
            if (!uses.containsKey(candidate)) {
                return candidate;
            }
        }
        return null;
    }

    void giveBack(Set<?> things) {
        synchronized (lock) {
            things.forEach(this::dropLocked);
        }
    }

    /** A write is durable: from now on the object itself holds what was reserved for it. */
    void settle(ResourceKey holder, AllocatedValues claims, Set<?> reserved) {
        synchronized (lock) {
            if (store.get(holder).isPresent()) {
                holdLocked(holder, claims);
            }
            reserved.forEach(this::dropLocked);
        }
    }

    @GuardedBy("lock")
    private void followLocked() {
        followers.forEach(ResourceWatcher::follow);
    }

    @GuardedBy("lock")
    private void holdLocked(ResourceKey holder, AllocatedValues claims) {
        claims.addresses().forEach(this::addLocked);
        claims.ports().forEach(this::addLocked);
        AllocatedValues before = claims.equals(AllocatedValues.NONE) ? held.remove(holder) : held.put(holder, claims);
        if (before != null) {
            before.addresses().forEach(this::dropLocked);
            before.ports().forEach(this::dropLocked);
        }
    }

    @GuardedBy("lock")
    private void addLocked(Object thing) {
        uses.merge(thing, 1, Integer::sum);
    }

    @GuardedBy("lock")
    private void dropLocked(Object thing) {
        uses.computeIfPresent(thing, (t, count) -> count == 1 ? null : count - 1);
    }

    @Override
    public void close() {
        synchronized (lock) {
            followers.forEach(ResourceWatcher::close);
        }
    }

    @SuppressWarnings("GuardedBy") // called while followLocked runs
    private final class Services implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject service) {
            holdLocked(service.key(), AllocatedValues.of(Json.parse(service.json())));
        }

        @Override
        public void gone(ResourceKey key) {
            holdLocked(key, AllocatedValues.NONE);
        }
    }

    @SuppressWarnings("GuardedBy") // called while followLocked runs
    private final class Addresses implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            ResourceKey key = object.key();
            IpAddressObjectContent address = IpAddressObjectContent.of(Json.parse(object.json()));
            records.put(key.name(), address);
            holdLocked(key, address.mirror() ? AllocatedValues.NONE : AllocatedValues.ofAddress(key.name()));
        }

        @Override
        public void gone(ResourceKey key) {
            records.remove(key.name());
            holdLocked(key, AllocatedValues.NONE);
        }
    }

    @SuppressWarnings("GuardedBy") // called while followLocked runs
    private final class Ranges implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            ranges.put(object.key().name(), ServiceCidrRange.of(Json.parse(object.json())));
        }

        @Override
        public void gone(ResourceKey key) {
            ranges.remove(key.name());
        }
    }
}
