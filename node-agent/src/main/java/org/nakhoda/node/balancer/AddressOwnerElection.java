package org.nakhoda.node.balancer;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.Comparator;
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

/**
 * Chooses the node that announces a load balancer address. All nodes reach the same result without communicating, and a node that joins or
 * leaves moves only its own addresses. A service without endpoints has nobody.
 */
final class AddressOwnerElection {
    private static final String EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers";

    private final List<IpRange> pool;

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
        for (Service service : services) {
            List<IpAddress> addresses = addresses(service);
            Set<String> answering = addresses.isEmpty() ? Set.of() : endpoints.apply(service);
            if (!answering.isEmpty()) {
                boolean local = "Local".equals(service.getSpec().getExternalTrafficPolicy());
                List<String> candidates = able.stream()
                        .filter(node -> !local || answering.contains(node))
                        .toList();
                addresses.stream()
                        .filter(address ->
                                winner(address, candidates).filter(own::equals).isPresent())
                        .forEach(won::add);
            }
        }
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
                && (labels == null || !labels.containsKey(EXCLUDED))
                && has(node, "Ready")
                && !has(node, "NetworkUnavailable");
    }

    private static boolean has(Node node, String condition) {
        return node.getStatus().getConditions().stream()
                .anyMatch(present -> condition.equals(present.getType()) && "True".equals(present.getStatus()));
    }

    private static Optional<String> winner(IpAddress address, List<String> candidates) {
        return candidates.stream().min(Comparator.comparing(node -> hash(node + "#" + address)));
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
