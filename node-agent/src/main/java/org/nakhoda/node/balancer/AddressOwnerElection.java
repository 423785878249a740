package org.nakhoda.node.balancer;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.node.peers.NodeSummaries;

/**
 * Chooses the node that announces a load balancer address. All nodes reach the same result without communicating, and a node that joins or
 * leaves moves only its own addresses. A service without endpoints has nobody. Not thread-safe.
 */
final class AddressOwnerElection {

    private final List<IpRange> pool;
    /** The previous call's results, because an election hashes every candidate's name. */
    private Map<IpAddress, Outcome> outcomes = Map.of();

    private record Outcome(List<String> candidates, Optional<String> winner) {}

    AddressOwnerElection(List<IpRange> pool) {
        this.pool = List.copyOf(pool);
    }

    /**
     * The addresses that a node answers for.
     *
     * @param endpoints names of the nodes with ready endpoints of a service
     */
    SortedSet<IpAddress> won(
            String own,
            Collection<Service> services,
            Collection<Node> nodes,
            Function<Service, Set<String>> endpoints) {
        List<String> able = nodes.stream()
                .filter(AddressOwnerElection::isAble)
                .map(node -> node.getMetadata().getName())
                .toList();
        SortedSet<IpAddress> won = new TreeSet<>();
        Map<IpAddress, Outcome> next = new HashMap<>();
        for (Service service : services) {
            List<IpAddress> addresses = addresses(service);
            Set<String> answering = addresses.isEmpty() ? Set.of() : endpoints.apply(service);
            if (!answering.isEmpty()) {
                boolean local = "Local".equals(service.getSpec().getExternalTrafficPolicy());
                List<String> candidates =
                        local ? able.stream().filter(answering::contains).toList() : able;
                for (IpAddress address : addresses) {
                    Outcome last = outcomes.get(address);
                    Optional<String> winner = last != null && last.candidates().equals(candidates)
                            ? last.winner()
                            : winner(address, candidates);
                    next.put(address, new Outcome(candidates, winner));
                    if (winner.filter(own::equals).isPresent()) {
                        won.add(address);
                    }
                }
            }
        }
        outcomes = next;
        return won;
    }

    private List<IpAddress> addresses(Service service) {
        if (!"LoadBalancer".equals(service.getSpec().getType())
                || service.getStatus() == null
                || service.getStatus().getLoadBalancer() == null) {
            return List.of();
        }
        return service.getStatus().getLoadBalancer().getIngress().stream()
                .map(LoadBalancerIngress::getIp)
                .flatMap(text -> IpAddress.tryParse(text).stream())
                .filter(address ->
                        pool.stream().anyMatch(range -> range.toPrefix().contains(address)))
                .toList();
    }

    private static boolean isAble(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return node.getStatus() != null
                && node.getMetadata().getDeletionTimestamp() == null
                && (labels == null || !labels.containsKey(NodeSummaries.EXCLUDED_FROM_BALANCERS))
                && has(node, "Ready")
                && !has(node, "NetworkUnavailable");
    }

    private static boolean has(Node node, String condition) {
        return node.getStatus().getConditions().stream()
                .anyMatch(present -> condition.equals(present.getType()) && "True".equals(present.getStatus()));
    }

    private static Optional<String> winner(IpAddress address, List<String> candidates) {
        return candidates.stream()
                .map(node -> Map.entry(node, hash(node + "#" + address)))
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
