package org.nakhoda.node.sandbox;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.cri.v1.DNSConfig;
import org.nakhoda.node.spec.PodSpecs;

/** Computes a pod's {@code resolv.conf} from its DNS policy. */
public final class PodDnsConfigurer {
    private static final String NDOTS = "ndots:5";
    private static final int MOST_SERVERS = 3;
    private static final int MOST_SEARCHES = 32;
    private static final Path BEHIND_STUB = Path.of("/run/systemd/resolve/resolv.conf");

    private final String clusterDns;
    private final String domain;
    private final Path hostFile;
    private final Path behindStub;

    /**
     * @param clusterDns address of the cluster's DNS service
     * @param hostFile the host's own {@code resolv.conf}
     */
    public PodDnsConfigurer(String clusterDns, String domain, Path hostFile) {
        this(clusterDns, domain, hostFile, BEHIND_STUB);
    }

    /** @param behindStub names the servers that a resolver on the host's loopback address asks; may be missing */
    PodDnsConfigurer(String clusterDns, String domain, Path hostFile, Path behindStub) {
        this.behindStub = behindStub;
        this.clusterDns = clusterDns;
        this.domain = domain;
        this.hostFile = hostFile;
    }

    /** @throws IllegalArgumentException if a value of the pod would not stay in its line of the file */
    public DNSConfig of(Pod pod) {
        String policy = pod.getSpec().getDnsPolicy() == null
                ? "ClusterFirst"
                : pod.getSpec().getDnsPolicy();
        List<String> hostSearches = new ArrayList<>();
        Set<String> servers = new LinkedHashSet<>();
        Set<String> searches = new LinkedHashSet<>();
        List<String> options = new ArrayList<>();
        boolean cluster = policy.equals("ClusterFirstWithHostNet")
                || (policy.equals("ClusterFirst") && !PodSpecs.hostNetwork(pod));
        if (!policy.equals("None")) {
            List<String> hostServers = new ArrayList<>();
            List<String> hostOptions = new ArrayList<>();
            readFile(hostFile, hostServers, hostSearches, hostOptions);
            if (cluster) {
                servers.add(clusterDns);
                searches.add(pod.getMetadata().getNamespace() + ".svc." + domain);
                searches.add("svc." + domain);
                searches.add(domain);
                options.add(NDOTS);
            } else {
                servers.addAll(PodSpecs.hostNetwork(pod) ? hostServers : reachable(hostServers));
                options.addAll(hostOptions);
            }
            searches.addAll(hostSearches);
        }
        PodDNSConfig extra = pod.getSpec().getDnsConfig();
        if (extra != null) {
            extra.getNameservers()
                    .forEach(server -> servers.add(IpAddress.parse(server).toString()));
            extra.getSearches().forEach(search -> requireOneLine(search, "searches"));
            extra.getOptions().forEach(option -> requireOneLine(option.getName() + option.getValue(), "options"));
            searches.addAll(extra.getSearches());
            options = merge(options, extra.getOptions());
        }
        return DNSConfig.newBuilder()
                .addAllServers(servers.stream().limit(MOST_SERVERS).toList())
                .addAllSearches(searches.stream().limit(MOST_SEARCHES).toList())
                .addAllOptions(options)
                .build();
    }

    private static void requireOneLine(String value, String field) {
        if (value == null || value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("spec.dnsConfig." + field + " must not contain control characters");
        }
    }

    /** An option of the pod goes before one of the same name. */
    private static List<String> merge(List<String> options, List<PodDNSConfigOption> own) {
        Map<String, String> byName = new LinkedHashMap<>();
        options.forEach(option -> byName.put(option.split(":", 2)[0], option));
        own.forEach(option -> byName.put(
                option.getName(),
                option.getValue() == null ? option.getName() : option.getName() + ":" + option.getValue()));
        return new ArrayList<>(byName.values());
    }

    /**
     * A resolver on the host's loopback address answers no pod. The pod gets the servers that it asks, as far as the host tells
     * them, and else the cluster's, which asks that resolver.
     */
    private List<String> reachable(List<String> hostServers) {
        List<String> servers = routable(hostServers);
        if (servers.isEmpty()) {
            List<String> behind = new ArrayList<>();
            readFile(behindStub, behind, new ArrayList<>(), new ArrayList<>());
            servers = routable(behind);
        }
        return servers.isEmpty() ? List.of(clusterDns) : servers;
    }

    /** Without loopback addresses, and without IPv6 link-local ones, which belong to an interface of the host. */
    private static List<String> routable(List<String> servers) {
        return servers.stream()
                .filter(server -> !server.startsWith("127.") && !server.equals("::1"))
                .filter(server -> !server.contains("%") && !server.regionMatches(true, 0, "fe80:", 0, 5))
                .toList();
    }

    private static void readFile(Path file, List<String> servers, List<String> searches, List<String> options) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return;
        }
        for (String line : lines) {
            String[] words = line.strip().split("\\s+");
            List<String> values = List.of(words).subList(1, words.length);
            switch (words[0]) {
                case "nameserver" -> values.stream().limit(1).forEach(servers::add);
                case "search" -> {
                    searches.clear();
                    values.stream()
                            .map(search -> search.replaceFirst("\\.$", ""))
                            .filter(search -> !search.isEmpty())
                            .forEach(searches::add);
                }
                case "options" -> options.addAll(values);
                default -> {
                    // comments, and what resolvers of pods do not need
                }
            }
        }
    }
}
