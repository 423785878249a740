package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.x509.AlternativeNames;

/**
 * Decides which names a node may have in its serving certificate. A node's addresses are its own claim, so it gets only those that
 * are not also the API's, a Service's, a master's or another node's.
 */
record ServingCertificateNamePolicy(
        Collection<Node> nodes, List<ApiServerAddresses.Master> masters, List<IpPrefix> serviceRanges) {
    private static final Set<String> API_NAMES =
            Set.of("kubernetes", "kubernetes.default", "localhost", "127.0.0.1", "::1");

    /** @return why the node may not have one of the names; empty if it may have all */
    Optional<String> objection(String node, AlternativeNames wanted) {
        for (String name : wanted.dns()) {
            if (NameValidation.subdomain(name.toLowerCase(Locale.ROOT)) != null) {
                return Optional.of("a requested DNS name is not a plain host name");
            }
        }
        return Stream.concat(wanted.dns().stream(), wanted.addresses().stream().map(IpAddress::toString))
                .map(ServingCertificateNamePolicy::canonical)
                .flatMap(name -> objection(node, name).map(why -> name + " " + why).stream())
                .findFirst();
    }

    private Optional<String> objection(String node, String name) {
        if (nodes.stream()
                .noneMatch(one -> nameOf(one).equals(node) && addresses(one).contains(name))) {
            return Optional.of("is not among the node's addresses");
        }
        List<String> owners = masters.stream()
                .filter(master -> master.name().equals(name)
                        || canonical(master.address()).equals(name))
                .map(ApiServerAddresses.Master::name)
                .toList();
        if (owners.contains(node)) {
            return Optional.empty(); // a master's own agent, on a machine that has the API server's key anyway
        }
        if (!owners.isEmpty()) {
            return Optional.of("belongs to the master " + owners.get(0));
        }
        if (API_NAMES.contains(name)) {
            return Optional.of("is a name of the API server");
        }
        if (isOfService(name)) {
            return Optional.of("is reserved for Services");
        }
        return nodes.stream()
                .filter(other -> !nameOf(other).equals(node))
                .filter(other -> nameOf(other).equals(name) || addresses(other).contains(name))
                .findFirst()
                .map(other -> "also belongs to the node " + nameOf(other)
                        + "; delete that Node if its machine no longer exists");
    }

    private boolean isOfService(String name) {
        return IpAddress.tryParse(name)
                .map(address -> serviceRanges.stream().anyMatch(range -> range.contains(address)))
                // NAME.NAMESPACE.svc, with or without the cluster domain
                .orElseGet(() -> {
                    List<String> labels = List.of(name.split("\\.", -1));
                    return labels.lastIndexOf("svc") >= 2;
                });
    }

    private static String nameOf(Node node) {
        return node.getMetadata().getName();
    }

    private static Set<String> addresses(Node node) {
        Set<String> addresses = new HashSet<>();
        if (node.getStatus() != null) {
            for (NodeAddress address : node.getStatus().getAddresses()) {
                if (address.getAddress() != null) {
                    addresses.add(canonical(address.getAddress()));
                }
            }
        }
        return addresses;
    }

    private static String canonical(String name) {
        return IpAddress.tryParse(name)
                .map(address -> address.unmapped().toString())
                .orElseGet(() -> name.toLowerCase(Locale.ROOT));
    }
}
