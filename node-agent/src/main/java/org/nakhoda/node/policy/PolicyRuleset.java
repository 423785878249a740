package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.NftTable;
import org.nakhoda.node.firewall.NftTable.Chain;
import org.nakhoda.node.firewall.NftTable.Elements;

/**
 * What the node's packet filter is to hold for the cluster's NetworkPolicies.
 *
 * <pre>
 *   forwarded packet ─> egress ──── by source ──────> the pods' chain ─> a chain for each of their policies, then drop
 *                    └> ingress ─── by destination ─> the pods' chain ─> a chain for each of their policies, then drop
 * </pre>
 *
 * Egress and ingress are base chains of their own, so that what one accepts the other still judges. Each node judges the
 * egress of its own pods and the ingress of its own pods, which makes both for every connection in the cluster. Packets
 * have their real destination here, for services were resolved before. What the node's own processes send or get is not
 * forwarded and passes: probes, and pods of the node's network. The exception is queries to the node's {@link ClusterDnsAsPolicyPeer}.
 *
 * <p>A policy that is invalid or too large fails closed: it isolates its pods and allows nothing.
 */
final class PolicyRuleset {
    static final String TABLE = "inet nakhoda-policies";

    private final SortedMap<String, Chain> chains = new TreeMap<>();
    private final SortedMap<String, Elements> sets = new TreeMap<>();
    private final Cluster cluster;
    private final List<NetworkPod> own;
    private final AllowRules allowed;
    private final List<ObjectWarnings.Warning> warnings = new ArrayList<>();

    /** By direction, the isolated pods with the chains of their policies. A pod may have no policy that allows anything. */
    private final Map<PolicyDirection, Map<NetworkPod, List<String>>> isolatedPods =
            Map.of(PolicyDirection.INGRESS, new LinkedHashMap<>(), PolicyDirection.EGRESS, new LinkedHashMap<>());

    /** @param warnings for the policies that allow nothing because they cannot be used */
    record Plan(NftTable table, List<ObjectWarnings.Warning> warnings) {}

    /**
     * What is known of the cluster.
     *
     * @param namespaces their labels by name
     * @param podNetworks empty if another network connects the pods, which then has to prevent forged sources
     */
    record Cluster(
            Collection<NetworkPolicy> policies,
            Collection<NetworkPod> pods,
            Map<String, Map<String, String>> namespaces,
            List<IpPrefix> podNetworks,
            ClusterDnsAsPolicyPeer dns) {}

    private PolicyRuleset(String node, Cluster cluster) {
        this.cluster = cluster;
        this.own = cluster.pods.stream().filter(pod -> pod.node().equals(node)).toList();
        this.allowed = new AllowRules(cluster, sets);
    }

    /** @param node whose pods are to be isolated; the table is empty if the cluster has no policies */
    static Plan of(String node, Cluster cluster) {
        PolicyRuleset rules = new PolicyRuleset(node, cluster);
        // small ones first, so that a policy that exhausts its namespace's share does not take them along
        cluster.policies.stream()
                .sorted(Comparator.comparingLong(PolicyRuleset::size).thenComparing(PolicyRuleset::name))
                .forEach(rules::add);
        for (PolicyDirection direction : PolicyDirection.values()) {
            rules.isolate(direction);
        }
        if (!cluster.policies.isEmpty() && !cluster.podNetworks.isEmpty()) {
            rules.chains.putAll(AntiSpoofingRules.chains(cluster.podNetworks));
        }
        return new Plan(new NftTable(TABLE, rules.chains, rules.sets), rules.warnings);
    }

    private static long size(NetworkPolicy policy) {
        return Stream.of(PolicyDirection.values())
                .flatMap(direction -> direction.allowedBy(policy).stream())
                .mapToLong(rule -> 1L + rule.peers().size() + rule.ports().size())
                .sum();
    }

    private static String name(NetworkPolicy policy) {
        return policy.getMetadata().getNamespace() + "/" + policy.getMetadata().getName();
    }

    private void add(NetworkPolicy policy) {
        List<NetworkPod> selected = own.stream()
                .filter(pod -> pod.namespace().equals(policy.getMetadata().getNamespace()))
                .toList();
        Map<PolicyDirection, List<String>> rules = Map.of();
        try {
            // if the selector is invalid, the whole namespace stays selected
            LabelSelector selector = PolicyRule.selector(policy.getSpec().getPodSelector());
            selected = selected.stream()
                    .filter(pod -> selector.matches(pod.labels()))
                    .toList();
            if (!selected.isEmpty()) {
                rules = allowed.of(policy, selected.size());
            }
        } catch (UnusablePolicyException e) {
            warnings.add(new ObjectWarnings.Warning(
                    policy, e.getMessage() + ". The policy isolates its pods and allows nothing."));
        }
        for (PolicyDirection direction : PolicyDirection.values()) {
            if (direction.isIsolatedBy(policy)) {
                List<String> chain = policyChain(direction, policy, rules.getOrDefault(direction, List.of()));
                selected.forEach(pod -> isolatedPods
                        .get(direction)
                        .computeIfAbsent(pod, p -> new ArrayList<>())
                        .addAll(chain));
            }
        }
    }

    private void isolate(PolicyDirection direction) {
        Map<NetworkPod, List<String>> isolated = isolatedPods.get(direction);
        if (isolated.isEmpty()) {
            return;
        }
        List<String> entry = new ArrayList<>(List.of("ct state established,related accept"));
        List<String> queries = new ArrayList<>();
        for (NftFamily family : NftFamily.values()) {
            SortedMap<String, String> verdicts = new TreeMap<>();
            TreeSet<String> selves = new TreeSet<>();
            isolated.forEach((pod, policies) -> family.addresses(pod).forEach(address -> {
                verdicts.put(address.toString(), "goto " + podsChain(direction, policies));
                selves.add(address + " . " + address);
            }));
            if (!verdicts.isEmpty()) {
                String keyword = family.keyword;
                String name = direction.lowerCase() + family.suffix;
                // a pod reaches itself through its service
                sets.put("self-" + name, Elements.set(family.type + " . " + family.type, selves));
                entry.add(keyword + " saddr . " + keyword + " daddr @self-" + name + " accept");
                sets.put(name, Elements.verdicts(family.type, verdicts));
                entry.add(keyword + " " + direction.ownAddress + " vmap @" + name);
                if (direction == PolicyDirection.EGRESS) {
                    cluster.dns.queries(family).forEach(query -> {
                        if (family == NftFamily.IPV6) {
                            // a pod's link-local address is in no map
                            queries.add(query + " ip6 saddr fe80::/10 drop");
                        }
                        queries.add(query + " " + keyword + " saddr vmap @" + name);
                    });
                }
            }
        }
        chains.put(direction.lowerCase(), new Chain("type filter hook forward priority filter; policy accept;", entry));
        if (!queries.isEmpty()) {
            chains.put("egress-dns", new Chain("type filter hook input priority filter; policy accept;", queries));
        }
    }

    /** @return the name of the chain that accepts what the policy allows; none if it allows nothing */
    private List<String> policyChain(PolicyDirection direction, NetworkPolicy policy, List<String> rules) {
        if (rules.isEmpty()) {
            return List.of();
        }
        String name = NftNames.readable(direction.lowerCase() + "-policy", name(policy));
        chains.put(name, Chain.of(rules));
        return List.of(name);
    }

    /** Pods with the same policies share a chain. */
    private String podsChain(PolicyDirection direction, List<String> policies) {
        List<String> sorted = policies.stream().sorted().toList();
        String name = NftNames.hashed(direction.lowerCase() + "-pods", String.join(" ", sorted));
        chains.computeIfAbsent(
                name,
                n -> Chain.of(Stream.concat(sorted.stream().map(policy -> "jump " + policy), Stream.of("drop"))
                        .toList()));
        return name;
    }
}
