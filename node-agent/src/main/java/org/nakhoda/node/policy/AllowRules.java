package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.budget.NamespaceByteBudget;
import org.nakhoda.node.firewall.NftTable.Elements;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.policy.PolicyRuleset.Cluster;

/**
 * What policies allow, as rules that accept it. All pods, address ranges, port numbers and port names of a policy's rule are one set each,
 * so it becomes 16 rules at most, however many peers and ports it has. Equal sets are shared.
 *
 * <p>The result is bounded by a {@link NamespaceByteBudget}, and the CPU time by a number of steps for each namespace.
 */
final class AllowRules {
    /** Heap and script of all rules and sets. Two tables exist during an update. */
    static final long BUDGET_BYTES = 32L << 20;

    private static final int RULE_BYTES = 256;
    private static final int ADDRESS_BYTES = 64;
    private static final int ELEMENT_BYTES = 160;

    /** More than the heap that a set takes: the kernel's time to load a table grows with the square of their number. */
    private static final int SET_BYTES = 4096;

    /** A step compares about one label. */
    private static final long STEPS_PER_NAMESPACE = 20_000_000;

    private static final int STEPS_PER_ELEMENT = 16;
    private static final int SELECTOR_CHARS_PER_STEP = 128;

    private final Cluster cluster;
    private final Map<String, List<NetworkPod>> podsByNamespace = new HashMap<>();
    private final Map<String, Elements> sets;
    private final NamespaceByteBudget budget = new NamespaceByteBudget(BUDGET_BYTES);
    private final Map<String, Long> steps = new HashMap<>();

    /** A part of a rule. It may apply to one family only. */
    private record Match(Optional<NftFamily> family, String text) {
        static final Match ALL = new Match(Optional.empty(), "");

        static Match of(NftFamily family, String text) {
            return new Match(Optional.of(family), family.keyword + " " + text + " ");
        }

        boolean fits(Match other) {
            return family.isEmpty() || other.family.isEmpty() || family.equals(other.family);
        }
    }

    /** @param sets gets those that the rules refer to */
    AllowRules(Cluster cluster, Map<String, Elements> sets) {
        this.cluster = cluster;
        this.sets = sets;
        Stream.concat(cluster.pods().stream(), Stream.of(cluster.dns().asPod())).forEach(pod -> podsByNamespace
                .computeIfAbsent(pod.namespace(), name -> new ArrayList<>())
                .add(pod));
    }

    /**
     * The rules of one policy. A policy that is rejected leaves no sets behind.
     *
     * @param selectedPods how many of the node's pods it applies to, each of which needs a rule that leads to it
     */
    Map<PolicyDirection, List<String>> of(NetworkPolicy policy, int selectedPods) throws UnusablePolicyException {
        Draft draft = new Draft(policy.getMetadata().getNamespace());
        Map<PolicyDirection, List<String>> all = new EnumMap<>(PolicyDirection.class);
        for (PolicyDirection direction : PolicyDirection.values()) {
            Set<String> rules = new LinkedHashSet<>();
            if (direction.isIsolatedBy(policy)) {
                for (PolicyDirection.Allowed allowed : direction.allowedBy(policy)) {
                    draft.addRules(direction, PolicyRule.parse(draft.namespace, allowed), rules);
                }
            }
            draft.charge(rules.isEmpty() ? 0 : (long) selectedPods * RULE_BYTES);
            all.put(direction, List.copyOf(rules));
        }
        budget.tryCharge(draft.namespace, draft.bytes);
        sets.putAll(draft.newSets);
        return all;
    }

    /** The sets and the cost of a policy that may still be rejected. */
    private final class Draft {
        private final String namespace;
        private final long available;
        private final Map<String, Elements> newSets = new HashMap<>();
        private long bytes;

        Draft(String namespace) {
            this.namespace = namespace;
            this.available = budget.available(namespace);
        }

        void addRules(PolicyDirection direction, PolicyRule rule, Set<String> rules) throws UnusablePolicyException {
            List<Match> ports = rule.allPorts() ? List.of(Match.ALL) : ports(rule);
            for (Match peer : rule.allPeers() ? List.of(Match.ALL) : peers(direction, rule)) {
                for (Match port : ports) {
                    if (peer.fits(port) && rules.add(peer.text + port.text + "accept")) {
                        charge(RULE_BYTES);
                    }
                }
            }
        }

        private List<Match> peers(PolicyDirection direction, PolicyRule rule) throws UnusablePolicyException {
            List<Match> matches = new ArrayList<>();
            for (NftFamily family : NftFamily.values()) {
                IntervalSet blocks = rule.blocks().getOrDefault(family, new IntervalSet());
                if (direction == PolicyDirection.EGRESS) {
                    cluster.dns().addTo(family, blocks);
                }
                ranges(family.type, blocks.format(family::address))
                        .ifPresent(ranges -> matches.add(Match.of(family, direction.peerAddress + " " + ranges)));
            }
            if (!rule.selectors().isEmpty()) {
                String name = NftNames.hashed(
                        "pods", String.join("||", rule.selectors().keySet()));
                if (!exists(name)) {
                    addPods(name, rule.selectors());
                }
                matches.addAll(lookups(name, direction.peerAddress));
            }
            return matches;
        }

        private void addPods(String name, Map<String, PolicyRule.PodSelector> selectors)
                throws UnusablePolicyException {
            Set<IpAddress> addresses = new HashSet<>();
            for (Map.Entry<String, PolicyRule.PodSelector> entry : selectors.entrySet()) {
                PolicyRule.PodSelector selector = entry.getValue();
                long weight = 1L + entry.getKey().length() / SELECTOR_CHARS_PER_STEP;
                work(selector.namespaces().isEmpty() ? 1 : weight * podsByNamespace.size());
                for (String peers : namespaces(selector)) {
                    List<NetworkPod> pods = podsByNamespace.getOrDefault(peers, List.of());
                    work(weight * pods.size());
                    int before = addresses.size();
                    pods.stream()
                            .filter(pod -> selector.pods().matches(pod.labels()))
                            .forEach(pod -> addresses.addAll(pod.addresses()));
                    chargeElements(addresses.size() - before, ADDRESS_BYTES);
                }
            }
            for (NftFamily family : NftFamily.values()) {
                add(
                        name,
                        family,
                        Elements.set(
                                family.type,
                                addresses.stream()
                                        .filter(address -> NftFamily.of(address) == family)
                                        .toList()));
            }
        }

        private List<String> namespaces(PolicyRule.PodSelector selector) {
            return selector.namespaces()
                    .map(labels -> podsByNamespace.keySet().stream()
                            .filter(name -> labels.matches(cluster.namespaces().getOrDefault(name, Map.of())))
                            .toList())
                    .orElse(List.of(namespace));
        }

        private List<Match> ports(PolicyRule rule) throws UnusablePolicyException {
            List<Match> matches = new ArrayList<>();
            for (Map.Entry<Protocol, IntervalSet> ports : rule.ports().entrySet()) {
                ranges("inet_service", ports.getValue().format(Function.identity()))
                        .ifPresent(ranges -> matches.add(new Match(
                                Optional.empty(), "meta l4proto " + ports.getKey() + " th dport " + ranges + " ")));
            }
            if (!rule.namedPorts().isEmpty()) {
                String name = NftNames.hashed("ports", rule.namedPorts().toString());
                if (!exists(name)) {
                    addNamedPorts(name, rule.namedPorts());
                }
                matches.addAll(lookups(name, "daddr . meta l4proto . th dport"));
            }
            return matches;
        }

        /** A name means what each destination calls so: these may be different numbers. */
        private void addNamedPorts(String name, Map<String, Set<Protocol>> names) throws UnusablePolicyException {
            Map<NftFamily, List<String>> places =
                    Map.of(NftFamily.IPV4, new ArrayList<>(), NftFamily.IPV6, new ArrayList<>());
            for (List<NetworkPod> pods : podsByNamespace.values()) {
                work(pods.size());
                for (NetworkPod pod : pods) {
                    for (NetworkPod.Port port : pod.ports()) {
                        if (names.getOrDefault(port.name(), Set.of()).contains(port.protocol())) {
                            chargeElements(pod.addresses().size(), ELEMENT_BYTES);
                            pod.addresses().forEach(address -> places.get(NftFamily.of(address))
                                    .add(address + " . " + port.protocol() + " . " + port.number()));
                        }
                    }
                }
            }
            for (NftFamily family : NftFamily.values()) {
                add(name, family, Elements.set(family.type + " . inet_proto . inet_service", places.get(family)));
            }
        }

        /** The one range itself, or a reference to a set of them; empty if there is none. */
        private Optional<String> ranges(String type, List<String> ranges) throws UnusablePolicyException {
            if (ranges.size() <= 1) {
                return ranges.stream().findFirst();
            }
            String name = NftNames.hashed("ranges", type + ranges);
            if (!has(name)) {
                charge(SET_BYTES);
                chargeElements(ranges.size(), ELEMENT_BYTES);
                newSets.put(name, Elements.intervals(type, ranges));
            }
            return Optional.of("@" + name);
        }

        private void add(String name, NftFamily family, Elements elements) throws UnusablePolicyException {
            if (!elements.entries().isEmpty()) {
                charge(SET_BYTES);
                newSets.put(name + "-" + family.suffix, elements);
            }
        }

        private List<Match> lookups(String name, String key) {
            return Stream.of(NftFamily.values())
                    .filter(family -> has(name + "-" + family.suffix))
                    .map(family -> Match.of(family, key + " @" + name + "-" + family.suffix))
                    .toList();
        }

        private boolean exists(String name) {
            return Stream.of(NftFamily.values()).anyMatch(family -> has(name + "-" + family.suffix));
        }

        private boolean has(String set) {
            return sets.containsKey(set) || newSets.containsKey(set);
        }

        private void chargeElements(long count, int each) throws UnusablePolicyException {
            work(count * STEPS_PER_ELEMENT);
            charge(count * each);
        }

        void charge(long more) throws UnusablePolicyException {
            bytes += more;
            if (bytes > available) {
                throw new UnusablePolicyException(
                        "The rules exceed the namespace's share of the node's packet filter; use fewer rules or narrower selectors");
            }
        }

        /** Steps of rejected policies count too, or many of them could keep the agent busy. */
        private void work(long more) throws UnusablePolicyException {
            if (steps.merge(namespace, more, Long::sum) > STEPS_PER_NAMESPACE) {
                throw new UnusablePolicyException(
                        "The namespace's selectors take too long to evaluate; use fewer of them");
            }
        }
    }
}
