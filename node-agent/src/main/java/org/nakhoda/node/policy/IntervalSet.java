package org.nakhoda.node.policy;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.nakhoda.api.net.IpPrefix;

/** A set of numbers as disjoint ranges. The kernel rejects a set whose ranges overlap. */
final class IntervalSet {
    /** The last number of each range by its first. */
    private final NavigableMap<BigInteger, BigInteger> ranges = new TreeMap<>();

    void add(BigInteger first, BigInteger last) {
        Map.Entry<BigInteger, BigInteger> before = ranges.floorEntry(first);
        BigInteger from =
                before != null && before.getValue().add(BigInteger.ONE).compareTo(first) >= 0 ? before.getKey() : first;
        Map<BigInteger, BigInteger> merged = ranges.subMap(from, true, last.add(BigInteger.ONE), true);
        BigInteger to = merged.values().stream().reduce(last, BigInteger::max);
        merged.clear();
        ranges.put(from, to);
    }

    void add(IpPrefix prefix) {
        add(first(prefix), last(prefix));
    }

    void addAll(IntervalSet other) {
        other.ranges.forEach(this::add);
    }

    void remove(IpPrefix prefix) {
        BigInteger first = first(prefix);
        BigInteger last = last(prefix);
        add(first, last);
        Map.Entry<BigInteger, BigInteger> around = ranges.floorEntry(first);
        ranges.remove(around.getKey());
        if (around.getKey().compareTo(first) < 0) {
            ranges.put(around.getKey(), first.subtract(BigInteger.ONE));
        }
        if (around.getValue().compareTo(last) > 0) {
            ranges.put(last.add(BigInteger.ONE), around.getValue());
        }
    }

    boolean contains(IpPrefix prefix) {
        Map.Entry<BigInteger, BigInteger> around = ranges.floorEntry(first(prefix));
        return around != null && around.getValue().compareTo(last(prefix)) >= 0;
    }

    /** The ranges as nftables writes them, in ascending order. */
    List<String> format(Function<BigInteger, ?> value) {
        return ranges.entrySet().stream()
                .map(range -> value.apply(range.getKey())
                        + (range.getKey().equals(range.getValue()) ? "" : "-" + value.apply(range.getValue())))
                .toList();
    }

    private static BigInteger first(IpPrefix prefix) {
        return prefix.masked().address().toNumber();
    }

    private static BigInteger last(IpPrefix prefix) {
        return first(prefix)
                .add(BigInteger.ONE.shiftLeft(prefix.address().bits() - prefix.length()))
                .subtract(BigInteger.ONE);
    }
}
