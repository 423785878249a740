package org.nakhoda.scheduler.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A node and the pods that run on it or are assumed to. Immutable.
 *
 * <p>Preemption asks the filters about a node as it would be, {@link #with} or {@link #without} some pods. Such a one knows the
 * {@link #actual} node, so that a filter which has counted over the whole cluster can correct its count by the difference.
 */
public final class NodeInfo {
    private static final int COUNTS_REMEMBERED = 4;

    private final NodeAttributes facts;
    private final List<PodInfo> pods;
    private final List<PodInfo> podsWithTerms;
    private final ResourceAmounts requested;
    private final ResourceAmounts scored;
    private final NodeInfo actual;

    /** Threads that race here count twice. */
    private final Count[] counts = new Count[COUNTS_REMEMBERED];

    private int oldestCount;

    /** Made at the first count. */
    private LabelBloomFilter podLabels;

    private record Count(PodSelector of, int pods) {}

    NodeInfo(NodeAttributes facts, Collection<PodInfo> pods) {
        this(facts, List.copyOf(pods), null);
    }

    private NodeInfo(NodeAttributes facts, List<PodInfo> pods, NodeInfo actual) {
        this.facts = facts;
        this.pods = pods;
        this.actual = actual == null ? this : actual;
        ResourceAmounts requests = ResourceAmounts.NONE;
        ResourceAmounts scores = ResourceAmounts.NONE;
        List<PodInfo> withTerms = new ArrayList<>(0);
        for (PodInfo pod : pods) {
            requests = requests.plus(pod.requests());
            scores = scores.plus(pod.scored());
            if (!pod.terms().isEmpty()) {
                withTerms.add(pod);
            }
        }
        this.requested = requests;
        this.scored = scores;
        this.podsWithTerms = List.copyOf(withTerms);
    }

    public NodeInfo with(List<PodInfo> more) {
        List<PodInfo> all = new ArrayList<>(pods);
        all.addAll(more);
        return new NodeInfo(facts, Collections.unmodifiableList(all), actual);
    }

    public NodeInfo without(Predicate<PodInfo> gone) {
        return new NodeInfo(facts, pods.stream().filter(gone.negate()).toList(), actual);
    }

    /** The node as the snapshot has it. */
    public NodeInfo actual() {
        return actual;
    }

    public NodeAttributes facts() {
        return facts;
    }

    public String name() {
        return facts.name();
    }

    public Map<String, String> labels() {
        return facts.labels();
    }

    public ResourceAmounts allocatable() {
        return facts.allocatable();
    }

    /** What the node's pods request together. */
    public ResourceAmounts requested() {
        return requested;
    }

    /** The same, with something for containers that request nothing. */
    public ResourceAmounts scored() {
        return scored;
    }

    public List<PodInfo> pods() {
        return pods;
    }

    /** Those that have an affinity to other pods, or the opposite. */
    public List<PodInfo> podsWithTerms() {
        return podsWithTerms;
    }

    /**
     * The pods of one workload come in a row and ask the same of nodes that have not changed: so the answer is remembered.
     *
     * @param selection as {@link Snapshot#shared} gives it
     */
    @SuppressWarnings("ReferenceEquality")
    public int count(PodSelector selection) {
        if (pods.isEmpty()) {
            return 0;
        }
        LabelBloomFilter filter = podLabels;
        if (filter == null) {
            filter = new LabelBloomFilter(pods);
            podLabels = filter;
        }
        if (!filter.mayMatch(selection.labels())) {
            return 0;
        }
        for (Count known : counts) {
            if (known != null && known.of() == selection) {
                return known.pods();
            }
        }
        int found = 0;
        for (PodInfo pod : pods) {
            found += selection.matches(pod) ? 1 : 0;
        }
        int place = oldestCount;
        counts[place] = new Count(selection, found);
        oldestCount = (place + 1) % COUNTS_REMEMBERED;
        return found;
    }
}
