package org.nakhoda.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;

/**
 * The configuration of a cluster's processes on one machine, checked. The launcher resolves it (flags before environment
 * before file before defaults) and writes it to {@code DATA_DIR/run/settings.properties}, which the master and the node
 * agent read through the system property {@value #FILE_PROPERTY}.
 *
 * @param nodeAddresses the one that everybody uses, and an IPv6 one after it if there is one
 * @param tlsSans further DNS names and IP addresses of the API server
 * @param clusterCidrs the IPv4 network of pods, and the IPv6 one after it if there is one
 * @param network {@code nakhoda}, or "none" for one that is installed in the cluster
 * @param dnsEgressPolicy what a master stores as the cluster's choice; empty to leave that as it is
 * @param nodePortAddresses the networks in which this machine takes node ports; all addresses of a family that has none here
 * @param balancerAddresses where LoadBalancer services get their addresses; an empty list stands for the nodes' own, and
 *     nothing for none
 * @param cgroupRoot empty for the machine's own
 * @param schedulerConfig a file with Kubernetes' KubeSchedulerConfiguration
 * @param encryptionProviderConfig a file with Kubernetes' EncryptionConfiguration
 * @param historySize in bytes
 */
public record Settings(
        Path dataDir,
        String nodeName,
        List<String> nodeAddresses,
        List<String> tlsSans,
        String apiAddress,
        int apiPort,
        int kubeletPort,
        MasterPorts masterPorts,
        List<IpRange> clusterCidrs,
        int nodeCidrMask,
        int nodeCidrMaskIpv6,
        List<IpRange> serviceCidrs,
        String network,
        boolean networkPolicies,
        Optional<DnsNetworkPolicyMode> dnsEgressPolicy,
        DnsSettings dns,
        PortRange nodePortRange,
        List<IpRange> nodePortAddresses,
        Optional<List<IpRange>> balancerAddresses,
        String clusterDomain,
        Optional<Database> externalDatabase,
        Optional<Path> criSocket,
        Optional<Path> containerdConfigDir,
        Path cniBinDir,
        String cgroupRoot,
        Optional<URI> masterUrl,
        boolean controlPlaneOnly,
        boolean embeddedComponents,
        String masterHeap,
        List<String> masterJavaOptions,
        Optional<Path> schedulerConfig,
        Optional<Path> encryptionProviderConfig,
        AuditSettings audit,
        Duration historyAge,
        long historySize,
        LoginSettings login,
        AccessSettings access,
        MetricsSettings metrics,
        NodeSettings node,
        String logLevel,
        ApplicationServerSettings hosted) {

    public static final String FILE_PROPERTY = "nakhoda.settings";

    /** An external database. */
    public record Database(String url, String user, String password) {}

    /** What several masters need beside the API's port; a master that is alone opens none of them. */
    public record MasterPorts(int peer, int raft, int database) {}

    /** Inclusive at both ends. */
    public record PortRange(int first, int last) {}

    /**
     * @param given values by {@link Setting#key()}; every setting whose default depends on the machine must be there
     * @throws InvalidSettingsException naming every fault at once
     */
    public static Settings of(Map<String, String> given) {
        return new SettingsReader(given).read();
    }

    public Settings {
        nodeAddresses = List.copyOf(nodeAddresses);
        clusterCidrs = List.copyOf(clusterCidrs);
        serviceCidrs = List.copyOf(serviceCidrs);
        masterJavaOptions = List.copyOf(masterJavaOptions);
    }

    /** Whether this machine runs pods for masters elsewhere, and is none. */
    public boolean worker() {
        return masterUrl.isPresent();
    }

    /** Whether a master with these settings runs a PostgreSQL of its own. */
    public boolean embeddedDatabase() {
        return externalDatabase.isEmpty() && hosted.dataSource().isEmpty();
    }

    /** Whether the agents connect pods, and nobody else. */
    public boolean ownNetwork() {
        return network.equals(Setting.NETWORK.defaultValue());
    }

    /** Where the processes of this machine reach the API first: at its own master, or at the one that it joined. */
    public URI apiServer() {
        return masterUrl.orElseGet(() ->
                URI.create("https://" + (apiAddress.equals("0.0.0.0") ? "127.0.0.1" : apiAddress) + ":" + apiPort));
    }

    /** Where other machines reach this master's API. */
    public URI apiServerForOthers() {
        return URI.create("https://" + nodeAddress() + ":" + apiPort);
    }

    /** Where others reach this machine first; {@link #nodeAddresses} has all. */
    public String nodeAddress() {
        return nodeAddresses.get(0);
    }

    /** The IPv4 network of pods; {@link #clusterCidrs} has all. */
    public IpRange clusterCidr() {
        return ipv4(clusterCidrs);
    }

    /** The IPv4 network of services; {@link #serviceCidrs} has all, the primary family first. */
    public IpRange serviceCidr() {
        return ipv4(serviceCidrs);
    }

    private static IpRange ipv4(List<IpRange> ranges) {
        return ranges.stream()
                .filter(range -> range.family() == IpRange.Family.IPV4)
                .findFirst()
                .orElseThrow();
    }

    /** The first address of the services' IPv4 network: the {@code kubernetes} service. */
    public String kubernetesServiceAddress() {
        return serviceCidr().address(1);
    }

    /** The tenth address of the services' IPv4 network: cluster DNS. */
    public String dnsServiceAddress() {
        return serviceCidr().address(10);
    }
}
