package org.nakhoda.node.resize;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.spec.PodSpecs;

/**
 * The resources that the node has allocated to each of its pods. A pod that wants another size has it at once if there is room; else it is
 * deferred until some is free, or infeasible if the node will never have that much. It keeps its old size meanwhile.
 */
public final class PodResourceAllocations {
    private static final List<String> RESIZABLE = List.of("cpu", "memory");

    private final Object lock = new Object();
    private final Supplier<ResourceList> allocatable;
    private final Consumer<String> wake;
    private final NodeResourceManager resourceManager;

    /** In the order in which the pods came, or last began to wait. */
    @GuardedBy("lock")
    private final Map<String, Allocation> byUid = new LinkedHashMap<>();

    /** Why a pod does not have the size that it wants. */
    public record Pending(boolean infeasible, String message) {}

    /** @param granted the pod as it is wanted, but with the sizes that it has */
    record Allocation(Pod wanted, Pod granted, Optional<Pending> pending) {}

    /**
     * @param wake gets the uid of a pod that is granted what it has waited for
     * @param resourceManager which may stand against a resize
     */
    public PodResourceAllocations(
            Supplier<ResourceList> allocatable, Consumer<String> wake, NodeResourceManager resourceManager) {
        this.resourceManager = resourceManager;
        this.allocatable = allocatable;
        this.wake = wake;
    }

    Set<String> withOwnProcessors(Pod pod) {
        return resourceManager.withOwnProcessors(pod);
    }

    /** Takes note of what a pod wants now. */
    Allocation settle(Pod wanted) {
        String uid = wanted.getMetadata().getUid();
        Allocation settled;
        List<String> changed = List.of();
        synchronized (lock) {
            Allocation before = byUid.get(uid);
            PodResourceSizes granted =
                    before == null ? PodResourceSizes.reportedIn(wanted) : PodResourceSizes.wantedBy(before.granted);
            boolean content = granted.areThoseOf(wanted);
            if (!content && before != null && before.pending.isEmpty()) {
                byUid.remove(uid);
            }
            Optional<Pending> pending = content || before == null ? Optional.empty() : before.pending;
            byUid.put(uid, new Allocation(wanted, granted.givenTo(wanted), pending));
            if (!content) {
                changed = grantLocked();
            }
            settled = byUid.get(uid);
        }
        changed.stream().filter(other -> !other.equals(uid)).forEach(wake);
        return settled;
    }

    /** The pod with the sizes that it has. */
    public Pod granted(Pod wanted) {
        synchronized (lock) {
            Allocation known = byUid.get(wanted.getMetadata().getUid());
            return known == null
                    ? wanted
                    : PodResourceSizes.wantedBy(known.granted).givenTo(wanted);
        }
    }

    /** The pod takes nothing any more. */
    public void release(String uid) {
        List<String> changed;
        synchronized (lock) {
            changed = byUid.remove(uid) == null ? List.of() : grantLocked();
        }
        changed.forEach(wake);
    }

    /** Those that do not grow first, for they make room; then by priority, quality of service, and how long they have waited. */
    @GuardedBy("lock")
    private List<String> grantLocked() {
        List<Allocation> waiting = byUid.values().stream()
                .filter(one -> !PodResourceSizes.wantedBy(one.granted).areThoseOf(one.wanted))
                .sorted(Comparator.comparing(PodResourceAllocations::grows)
                        .thenComparing(one -> PodSpecs.priority(one.wanted), Comparator.reverseOrder())
                        .thenComparing(one -> PodResourceRequirements.qosClass(one.wanted) != QosClass.GUARANTEED))
                .toList();
        List<String> changed = new ArrayList<>();
        for (Allocation one : waiting) {
            String uid = one.wanted.getMetadata().getUid();
            Optional<Pending> pending =
                    resourceManager.againstResize(one.granted, one.wanted).map(why -> new Pending(true, why));
            if (pending.isEmpty() && grows(one)) {
                pending = obstacleLocked(one);
            }
            byUid.put(uid, new Allocation(one.wanted, pending.isEmpty() ? one.wanted : one.granted, pending));
            if (pending.isEmpty()) {
                changed.add(uid);
            }
        }
        return changed;
    }

    private static ResourceList requests(Pod pod) {
        return PodResourceRequirements.of(pod.getSpec()).requests();
    }

    private static boolean grows(Allocation one) {
        return RESIZABLE.stream()
                .anyMatch(name -> requests(one.wanted)
                                .get(name)
                                .compareTo(requests(one.granted).get(name))
                        > 0);
    }

    @GuardedBy("lock")
    private Optional<Pending> obstacleLocked(Allocation one) {
        ResourceList capacity = allocatable.get();
        ResourceList wanted = requests(one.wanted);
        ResourceList others = byUid.values().stream()
                .filter(other -> !other.wanted
                        .getMetadata()
                        .getUid()
                        .equals(one.wanted.getMetadata().getUid()))
                .map(other -> requests(other.granted))
                .reduce(ResourceList.EMPTY, ResourceList::plus);
        for (String name : RESIZABLE) {
            if (wanted.get(name).compareTo(capacity.get(name)) > 0) {
                return Optional.of(new Pending(
                        true,
                        "Node didn't have enough capacity: " + name + ", requested: " + units(wanted, name)
                                + ", capacity: " + units(capacity, name)));
            }
        }
        return RESIZABLE.stream()
                .filter(name -> wanted.get(name).add(others.get(name)).compareTo(capacity.get(name)) > 0)
                .findFirst()
                .map(name -> new Pending(
                        false,
                        "Node didn't have enough resource: " + name + ", requested: " + units(wanted, name) + ", used: "
                                + units(others, name) + ", capacity: " + units(capacity, name)));
    }

    private static long units(ResourceList amounts, String name) {
        return name.equals("cpu")
                ? amounts.get(name).milliValue()
                : amounts.get(name).value();
    }
}
