package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceAttribute;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** Finds devices on a node for all of a pod's claims that have none yet, or finds that there are none. */
public final class DeviceAllocator {
    /** As the API limits a claim's results. */
    private static final int MOST_DEVICES = 32;

    /** Constraints can make the search as long as there are combinations; it is given up then. */
    private static final int MOST_STEPS = 100_000;

    private final DeviceCache cache;
    private final Map<DeviceId, List<AllocatedDeviceShare>> promised;
    private final List<ResourceClaim> claims;
    private final List<Request> requests = new ArrayList<>();

    private record Request(ResourceClaim claim, List<DeviceRequestAlternative> alternatives) {}

    private record ReachableDevice(DevicePool pool, PublishedDevice offer) {}

    private record Candidate(DevicePool pool, ChosenDevice pick) {}

    /** A device that was chosen; {@code alternative} counts from 0. */
    record ChosenDevice(
            ResourceClaim claim,
            DeviceRequestAlternative demand,
            int alternative,
            PublishedDevice offer,
            AllocatedDeviceShare holding) {}

    /**
     * @param promised what other claims are about to get
     * @throws NoSuchElementException naming a class that does not exist
     */
    public DeviceAllocator(
            List<ResourceClaim> claims, DeviceCache cache, Map<DeviceId, List<AllocatedDeviceShare>> promised) {
        this.claims = claims;
        this.cache = cache;
        this.promised = promised;
        for (ResourceClaim claim : claims) {
            DeviceAllocation.wanted(claim)
                    .getRequests()
                    .forEach(request -> requests.add(new Request(claim, DeviceRequestAlternative.of(request, cache))));
        }
    }

    public boolean hasAlternatives() {
        return requests.stream().anyMatch(request -> request.alternatives().size() > 1);
    }

    /** @throws ExpressionException if a selector fails on a device of the node */
    public Optional<DeviceAllocation> on(NodeInfo node) throws ExpressionException {
        Search search = new Search(node);
        return search.from(0) ? Optional.of(new DeviceAllocation(claims, search.picks, node.name())) : Optional.empty();
    }

    private final class Search {
        private final List<ReachableDevice> reached = new ArrayList<>();
        private final List<ChosenDevice> picks = new ArrayList<>();
        private boolean allKnown = true;
        private int steps;

        Search(NodeInfo node) {
            for (DevicePool pool : cache.pools(node.name())) {
                for (PublishedDevice offer : pool.offers()) {
                    if (offer.isReachedBy(node)) {
                        allKnown &= pool.complete();
                        if (pool.complete()) {
                            reached.add(new ReachableDevice(pool, offer));
                        }
                    }
                }
            }
            // those last that the pod would have to wait for
            reached.sort(Comparator.comparing(
                    one -> !one.offer().device().getBindingConditions().isEmpty()));
        }

        /** Whether the requests from this one on can be satisfied beside the picks so far. */
        boolean from(int index) throws ExpressionException {
            if (index == requests.size()) {
                return true;
            }
            Request request = requests.get(index);
            for (int alternative = 0; alternative < request.alternatives().size(); alternative++) {
                DeviceRequestAlternative demand = request.alternatives().get(alternative);
                List<Candidate> fit = candidates(request.claim(), demand, alternative);
                boolean possible = !demand.wantsAll() || allKnown && !fit.isEmpty();
                if (possible && pick(index, fit, demand.wantsAll() ? fit.size() : demand.count())) {
                    return true;
                }
            }
            return false;
        }

        /** Who wants all has to take those that are not free, too, and fails by them. */
        private List<Candidate> candidates(ResourceClaim claim, DeviceRequestAlternative demand, int alternative)
                throws ExpressionException {
            List<Candidate> fit = new ArrayList<>();
            for (ReachableDevice one : reached) {
                Optional<ChosenDevice> pick = demand.holding(claim, one.offer())
                        .map(holding -> new ChosenDevice(claim, demand, alternative, one.offer(), holding))
                        .filter(it -> demand.wantsAll() || isFree(it));
                if (pick.isPresent() && demand.selects(one.offer())) {
                    fit.add(new Candidate(one.pool(), pick.get()));
                }
            }
            return fit;
        }

        private boolean pick(int index, List<Candidate> fit, long missing) throws ExpressionException {
            if (missing == 0) {
                return from(index + 1);
            }
            for (int i = 0; fit.size() - i >= missing && steps++ < MOST_STEPS; i++) {
                if (isAllowed(fit.get(i).pick(), fit.get(i).pool())) {
                    picks.add(fit.get(i).pick());
                    if (pick(index, fit.subList(i + 1, fit.size()), missing - 1)) {
                        return true;
                    }
                    picks.remove(picks.size() - 1);
                }
            }
            return false;
        }

        private boolean isFree(ChosenDevice pick) {
            if (pick.demand().administers()) {
                return true;
            }
            List<AllocatedDeviceShare> all = holdings(pick.offer().id());
            all.add(pick.holding());
            return pick.offer().bears(all);
        }

        private List<AllocatedDeviceShare> holdings(DeviceId device) {
            List<AllocatedDeviceShare> all = new ArrayList<>(cache.holdings(device));
            for (AllocatedDeviceShare one : promised.getOrDefault(device, List.of())) {
                // a promise lasts until its pod is bound, and the claim shows it before
                if (!all.contains(one)) {
                    all.add(one);
                }
            }
            for (ChosenDevice pick : picks) {
                if (!pick.demand().administers() && pick.offer().id().equals(device)) {
                    all.add(pick.holding());
                }
            }
            return all;
        }

        @SuppressWarnings("ReferenceEquality")
        private boolean isAllowed(ChosenDevice pick, DevicePool pool) {
            List<ChosenDevice> ofClaim = picks.stream()
                    .filter(other -> other.claim() == pick.claim())
                    .toList();
            return ofClaim.size() < MOST_DEVICES
                    && (pick.offer().isShared() || ofClaim.stream().noneMatch(other -> other.offer() == pick.offer()))
                    && isFree(pick)
                    && pick.demand().tolerates(pick.offer())
                    && (pick.demand().administers()
                            || pool.affords(pick.offer(), id -> !holdings(id).isEmpty()))
                    && DeviceAllocation.wanted(pick.claim()).getConstraints().stream()
                            .allMatch(constraint -> keeps(constraint, pick, ofClaim));
        }
    }

    private static boolean keeps(DeviceConstraint constraint, ChosenDevice pick, List<ChosenDevice> others) {
        if (!pick.demand().isAmong(constraint.getRequests())) {
            return true;
        }
        boolean same = constraint.getMatchAttribute() != null;
        String attribute = same ? constraint.getMatchAttribute() : constraint.getDistinctAttribute();
        DeviceAttribute value = pick.offer().attribute(attribute);
        return value != null
                && others.stream()
                        .filter(other -> other.demand().isAmong(constraint.getRequests()))
                        .allMatch(other -> value.equals(other.offer().attribute(attribute)) == same);
    }
}
