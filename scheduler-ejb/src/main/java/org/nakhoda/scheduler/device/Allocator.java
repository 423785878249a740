package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceAttribute;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.cel.ExpressionFault;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** Finds devices on a node for all of a pod's claims that have none yet, or finds that there are none. */
public final class Allocator {
    /** As the API limits a claim's results. */
    private static final int MOST_DEVICES = 32;

    /** Constraints can make the search as long as there are combinations; it is given up then. */
    private static final int MOST_STEPS = 100_000;

    private final DeviceCache cache;
    private final Set<DeviceId> promised;
    private final List<ResourceClaim> claims;
    private final List<Request> requests = new ArrayList<>();

    private record Request(ResourceClaim claim, List<Demand> alternatives) {}

    private record Candidate(Pool pool, Offer offer) {}

    /** A device that was chosen; {@code alternative} counts from 0. */
    record Pick(ResourceClaim claim, Demand demand, int alternative, Offer offer) {}

    /**
     * @param promised devices that other claims are about to get
     * @throws NoSuchElementException naming a class that does not exist
     */
    public Allocator(List<ResourceClaim> claims, DeviceCache cache, Set<DeviceId> promised) {
        this.claims = claims;
        this.cache = cache;
        this.promised = promised;
        for (ResourceClaim claim : claims) {
            Allocation.wanted(claim)
                    .getRequests()
                    .forEach(request -> requests.add(new Request(claim, Demand.of(request, cache))));
        }
    }

    public boolean hasAlternatives() {
        return requests.stream().anyMatch(request -> request.alternatives().size() > 1);
    }

    /** @throws ExpressionFault if a selector fails on a device of the node */
    public Optional<Allocation> on(NodeInfo node) throws ExpressionFault {
        Search search = new Search(node);
        return search.from(0) ? Optional.of(new Allocation(claims, search.picks, node.name())) : Optional.empty();
    }

    private final class Search {
        private final List<Candidate> reached = new ArrayList<>();
        private final List<Pick> picks = new ArrayList<>();
        private boolean allKnown = true;
        private int steps;

        Search(NodeInfo node) {
            for (Pool pool : cache.pools(node.name())) {
                for (Offer offer : pool.offers()) {
                    // a device that has to be attached before its pod is bound is not waited for
                    if (offer.isReachedBy(node)
                            && offer.device().getBindingConditions().isEmpty()) {
                        allKnown &= pool.complete();
                        if (pool.complete()) {
                            reached.add(new Candidate(pool, offer));
                        }
                    }
                }
            }
        }

        /** Whether the requests from this one on can be satisfied beside the picks so far. */
        boolean from(int index) throws ExpressionFault {
            if (index == requests.size()) {
                return true;
            }
            List<Demand> alternatives = requests.get(index).alternatives();
            for (int alternative = 0; alternative < alternatives.size(); alternative++) {
                Demand demand = alternatives.get(alternative);
                List<Candidate> fit = new ArrayList<>();
                for (Candidate one : reached) {
                    if ((demand.wantsAll() || isFree(one.offer(), demand)) && demand.selects(one.offer())) {
                        fit.add(one);
                    }
                }
                boolean possible = !demand.wantsAll() || allKnown && !fit.isEmpty();
                if (possible && pick(index, alternative, fit, demand.wantsAll() ? fit.size() : demand.count())) {
                    return true;
                }
            }
            return false;
        }

        private boolean pick(int index, int alternative, List<Candidate> fit, long missing) throws ExpressionFault {
            if (missing == 0) {
                return from(index + 1);
            }
            Request request = requests.get(index);
            for (int i = 0; fit.size() - i >= missing && steps++ < MOST_STEPS; i++) {
                Pick pick = new Pick(
                        request.claim(),
                        request.alternatives().get(alternative),
                        alternative,
                        fit.get(i).offer());
                if (isAllowed(pick, fit.get(i).pool())) {
                    picks.add(pick);
                    if (pick(index, alternative, fit.subList(i + 1, fit.size()), missing - 1)) {
                        return true;
                    }
                    picks.remove(picks.size() - 1);
                }
            }
            return false;
        }

        private boolean isFree(Offer offer, Demand demand) {
            return demand.administers() || !isTaken(offer.id());
        }

        private boolean isTaken(DeviceId device) {
            return promised.contains(device)
                    || cache.isTaken(device)
                    || picks.stream()
                            .anyMatch(pick -> !pick.demand().administers()
                                    && pick.offer().id().equals(device));
        }

        @SuppressWarnings("ReferenceEquality")
        private boolean isAllowed(Pick pick, Pool pool) {
            List<Pick> ofClaim = picks.stream()
                    .filter(other -> other.claim() == pick.claim())
                    .toList();
            return ofClaim.size() < MOST_DEVICES
                    && ofClaim.stream().noneMatch(other -> other.offer() == pick.offer())
                    && isFree(pick.offer(), pick.demand())
                    && pick.demand().tolerates(pick.offer())
                    && (pick.demand().administers() || pool.affords(pick.offer(), this::isTaken))
                    && Allocation.wanted(pick.claim()).getConstraints().stream()
                            .allMatch(constraint -> keeps(constraint, pick, ofClaim));
        }
    }

    private static boolean keeps(DeviceConstraint constraint, Pick pick, List<Pick> others) {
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
