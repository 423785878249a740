package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.device.AllocatedDeviceShare;
import org.nakhoda.scheduler.device.DeviceAllocation;
import org.nakhoda.scheduler.device.DeviceAllocator;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.device.DeviceId;
import org.nakhoda.scheduler.device.ExtendedResourceClaim;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.ExtendedResourceRequest;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;

/** What a pod's claims and extended resources ask of nodes, in one cycle. */
final class PodDeviceRequirements implements FilterPlugin.NodeFilter {
    /** As the API limits those for whom a claim is reserved. */
    private static final int MOST_CONSUMERS = 256;

    private static final FilterResult ELSEWHERE = FilterResult.unresolvable("resourceclaim not available on the node");
    private static final FilterResult NO_DEVICES = FilterResult.unresolvable("cannot allocate all claims");

    private final PodInfo pod;
    private final DeviceCache cache;
    private final Map<ObjectName, AllocationResult> promised;
    private final Map<DeviceId, List<AllocatedDeviceShare>> promisedHoldings;
    private final List<ResourceClaim> own;

    /** By the extended resources of the pod that they serve. */
    private final SortedMap<String, String> classes = new TreeMap<>();

    /** By those of {@link #classes} that a node needs, for it does not have the resource itself. */
    private final Map<SortedMap<String, String>, Claims> byClasses = new ConcurrentHashMap<>();

    /**
     * @param settled the claims that have their devices
     * @param spoilt those of them whose devices did not get ready
     */
    private record Claims(
            Map<ObjectName, AllocationResult> settled,
            Set<ObjectName> spoilt,
            DeviceAllocator open,
            Optional<ExtendedResourceClaim> extended) {}

    /** What all claims of a pod have or will get. */
    record DeviceReservation(Map<ObjectName, AllocationResult> devices, Optional<ExtendedResourceClaim> extended) {}

    /**
     * @param promised to the claims of other pods, read before the cache, into which these pass
     * @throws NoSuchElementException if no node can help; it says why
     */
    PodDeviceRequirements(PodInfo pod, DeviceCache cache, Map<ObjectName, AllocationResult> promised) {
        this.pod = pod;
        this.cache = cache;
        this.promised = promised;
        this.promisedHoldings = promised.values().stream()
                .flatMap(AllocatedDeviceShare::of)
                .collect(Collectors.groupingBy(AllocatedDeviceShare::device));
        this.own = claims(pod, cache);
        for (ExtendedResourceRequest request : pod.wishes().extended()) {
            cache.classServing(request.resource()).ifPresent(name -> classes.put(request.resource(), name));
        }
        byClasses.put(classes, claimsWith(classes));
    }

    static boolean concern(PodInfo pod, DeviceCache cache) {
        return !pod.spec().getResourceClaims().isEmpty()
                || pod.wishes().extended().stream()
                        .anyMatch(one -> cache.classServing(one.resource()).isPresent());
    }

    private Claims on(NodeInfo node) {
        SortedMap<String, String> needed = new TreeMap<>(classes);
        needed.keySet().removeIf(resource -> node.allocatable().of(resource) > 0);
        return byClasses.computeIfAbsent(needed, this::claimsWith);
    }

    private Claims claimsWith(SortedMap<String, String> needed) {
        Optional<ExtendedResourceClaim> extended =
                needed.isEmpty() ? Optional.empty() : Optional.of(ExtendedResourceClaim.of(pod, needed));
        List<ResourceClaim> all = new ArrayList<>(own);
        extended.map(ExtendedResourceClaim::claim)
                .ifPresent(made -> all.add(cache.claim(ObjectName.of(made)).orElse(made)));
        Map<ObjectName, AllocationResult> settled = new HashMap<>();
        Set<ObjectName> spoilt = new HashSet<>();
        List<ResourceClaim> open = new ArrayList<>();
        for (ResourceClaim claim : all) {
            ObjectName name = ObjectName.of(claim);
            AllocationResult devices =
                    Optional.ofNullable(DeviceCache.allocation(claim)).orElse(promised.get(name));
            if (DeviceCache.consumers(claim).size() >= MOST_CONSUMERS && !isReservedFor(claim, pod)) {
                throw new NoSuchElementException("resourceclaim in use");
            } else if (devices == null) {
                open.add(claim);
            } else {
                settled.put(name, devices);
                if (cache.preparations().inVain(claim)) {
                    spoilt.add(name);
                }
            }
        }
        return new Claims(settled, spoilt, new DeviceAllocator(open, cache, promisedHoldings), extended);
    }

    @Override
    public FilterResult filter(NodeInfo node) {
        if (hindrance(node).isPresent()) {
            return ELSEWHERE;
        }
        try {
            return on(node).open().on(node).isPresent() ? FilterResult.FITS : NO_DEVICES;
        } catch (ExpressionException e) {
            return FilterResult.unresolvable("CEL runtime error: " + e.getMessage());
        }
    }

    /** A claim whose devices are of no use on the node. */
    Optional<ObjectName> hindrance(NodeInfo node) {
        Claims claims = on(node);
        return claims.settled().keySet().stream()
                .filter(claim -> claims.spoilt().contains(claim)
                        || !DeviceCache.isReached(claims.settled().get(claim), node))
                .findFirst();
    }

    @Override
    public String remedy(NodeInfo node) {
        return hindrance(node)
                .map(claim -> on(node).spoilt().contains(claim)
                        ? "the claim " + claim.name() + " needs other devices: the allocated ones did not become ready"
                        : "it must have access to the devices allocated to the claim " + claim.name())
                .orElseGet(() -> on(node).extended().isPresent() && own.isEmpty()
                        ? "it needs free devices for " + String.join(" and ", classes.keySet())
                        : "it needs free devices that the pod's claims select");
    }

    boolean hasAlternatives() {
        return byClasses.get(classes).open().hasAlternatives();
    }

    Optional<DeviceAllocation> allocation(NodeInfo node) {
        try {
            return on(node).open().on(node);
        } catch (ExpressionException e) {
            return Optional.empty();
        }
    }

    /** Empty if the node does not fit. */
    Optional<DeviceReservation> promise(NodeInfo node) {
        return allocation(node).filter(found -> hindrance(node).isEmpty()).map(found -> {
            Map<ObjectName, AllocationResult> all = new HashMap<>(on(node).settled());
            all.putAll(found.results());
            return new DeviceReservation(all, on(node).extended());
        });
    }

    static boolean isReservedFor(ResourceClaim claim, PodInfo pod) {
        return DeviceCache.consumers(claim).stream()
                .anyMatch(consumer -> pod.uid().equals(consumer.getUid()));
    }

    /** @throws NoSuchElementException naming one that cannot be used */
    private static List<ResourceClaim> claims(PodInfo pod, DeviceCache cache) {
        Map<String, ResourceClaim> found = new LinkedHashMap<>();
        for (PodResourceClaim wanted : pod.spec().getResourceClaims()) {
            String name = wanted.getResourceClaimName() != null ? wanted.getResourceClaimName() : made(pod, wanted);
            if (name == null) {
                continue;
            }
            ObjectName whole = new ObjectName(pod.namespace(), name);
            ResourceClaim claim = cache.claim(whole)
                    .orElseThrow(() -> new NoSuchElementException("could not find ResourceClaim \"" + whole + "\""));
            if (OwnerReferences.isTerminating(claim)) {
                throw new NoSuchElementException("resourceclaim \"" + name + "\" is being deleted");
            }
            if (wanted.getResourceClaimName() == null
                    && !OwnerReferences.isControlledBy(claim, pod.wishes().pod())) {
                throw new NoSuchElementException(
                        "ResourceClaim " + whole + " was not created for pod " + pod + " (pod is not owner)");
            }
            found.put(name, claim);
        }
        return List.copyOf(found.values());
    }

    /** The name of the claim that was made of a template; null if none is needed. */
    private static String made(PodInfo pod, PodResourceClaim wanted) {
        return pod.wishes().pod().getStatus().getResourceClaimStatuses().stream()
                .filter(status -> status.getName().equals(wanted.getName()))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("pod \"" + pod + "\": ResourceClaim not created yet"))
                .getResourceClaimName();
    }
}
