package org.nakhoda.scheduler.snapshot;

import java.util.BitSet;
import java.util.List;
import org.nakhoda.api.selector.LabelSelector;

/** The labels of a node's pods as a Bloom filter. Most selectors match no pod of a node, and this tells so without reading the pods. */
final class LabelBloomFilter {

    /** With 100 different labels, one in thirty absent labels seems present. */
    private static final int BITS = 1024;

    private final BitSet bits = new BitSet(BITS);

    LabelBloomFilter(List<PodInfo> pods) {
        for (PodInfo pod : pods) {
            pod.labels().forEach((key, value) -> {
                int hash = hash(key, value);
                bits.set(hash & (BITS - 1));
                bits.set((hash >>> 16) & (BITS - 1));
            });
        }
    }

    /** False only if no pod matches. */
    boolean mayMatch(LabelSelector selector) {
        for (LabelSelector.Requirement requirement : selector.requirements()) {
            if (requirement.operator() == LabelSelector.Operator.EQUALS) {
                int hash = hash(requirement.key(), requirement.values().first());
                if (!bits.get(hash & (BITS - 1)) || !bits.get((hash >>> 16) & (BITS - 1))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Fibonacci hashing, because names that differ in a digit have neighbouring hash codes. */
    private static int hash(String key, String value) {
        return (int) (((31L * key.hashCode() + value.hashCode()) * 0x9E3779B97F4A7C15L) >>> Integer.SIZE);
    }
}
