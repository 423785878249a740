package org.nakhoda.controllers.node;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.net.IpRange;

/**
 * Which part of a pod network each node has. It remembers what it has given until the node shows it, so that a cache
 * that is behind leads to no part being given twice. Not thread-safe.
 */
final class PodCidrAllocation {
    private final IpRange whole;
    private final int prefixLength;
    private final Map<String, IpRange> taken = new HashMap<>();

    /** @param prefixLength of each node's part */
    PodCidrAllocation(IpRange whole, int prefixLength) {
        this.whole = whole;
        this.prefixLength = prefixLength;
    }

    /** Notes what a node has. Parts of other networks, which an administrator may have given by hand, occupy nothing here. */
    void occupied(String node, Collection<String> cidrs) {
        taken.remove(node);
        for (String cidr : cidrs) {
            try {
                IpRange range = IpRange.parse(cidr);
                if (range.family() == whole.family()) {
                    taken.put(node, range);
                }
            } catch (IllegalArgumentException e) {
                // another form: not of this network
            }
        }
    }

    void released(String node) {
        taken.remove(node);
    }

    /** The node's part, a free one if it has none yet; empty if none is left. */
    Optional<IpRange> allocate(String node) {
        IpRange present = taken.get(node);
        if (present != null) {
            return Optional.of(present);
        }
        int parts = 1 << prefixLength - whole.prefixLength();
        BitSet used = new BitSet(parts);
        taken.values().stream().filter(whole::overlaps).forEach(range -> mark(range, used, parts));
        int free = used.nextClearBit(0);
        if (free >= parts) {
            return Optional.empty();
        }
        IpRange given = whole.part(prefixLength, free);
        taken.put(node, given);
        return Optional.of(given);
    }

    private void mark(IpRange range, BitSet used, int parts) {
        if (range.prefixLength() <= whole.prefixLength()) {
            used.set(0, parts);
            return;
        }
        int first = range.first()
                .subtract(whole.first())
                .shiftRight(whole.family().bits() - prefixLength)
                .intValue();
        used.set(first, first + (1 << Math.max(0, prefixLength - range.prefixLength())));
    }
}
