package org.nakhoda.api.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.nakhoda.api.apiextensions.FormattedDuration;
import org.nakhoda.api.validation.Addresses;

/**
 * The configuration of a cluster's processes on one machine, checked. The launcher resolves it (flags before environment
 * before file before defaults) and writes it to {@code DATA_DIR/run/settings.properties}, which the master and the node
 * agent read through the system property {@value #FILE_PROPERTY}.
 *
 * @param nodeAddresses the one that everybody uses, and an IPv6 one after it if there is one
 * @param clusterCidrs the IPv4 network of pods, and the IPv6 one after it if there is one
 * @param network {@code nakhoda}, or {@code none} for one that is installed in the cluster
 * @param nodePortAddresses the networks in which this machine takes node ports; all addresses of a family that has none here
 * @param balancerAddresses where LoadBalancer services get their addresses; an empty list stands for the nodes' own, and
 *     nothing for none
 * @param cgroupRoot empty for the machine's own
 * @param schedulerConfig a file with Kubernetes' KubeSchedulerConfiguration
 * @param encryptionProviderConfig a file with Kubernetes' EncryptionConfiguration
 */
public record Settings(
        Path dataDir,
        String nodeName,
        List<String> nodeAddresses,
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
        PortRange nodePortRange,
        List<IpRange> nodePortAddresses,
        Optional<List<IpRange>> balancerAddresses,
        String clusterDomain,
        Optional<Database> externalDatabase,
        Optional<Path> criSocket,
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
        String logLevel,
        HostedSettings hosted) {

    public static final String FILE_PROPERTY = "nakhoda.settings";

    private static final Pattern NODE_NAME =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final Pattern CGROUP = Pattern.compile("\\w*");
    private static final Pattern HEAP = Pattern.compile("auto|[1-9][0-9]*[mMgG]");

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
        return new Reader(given).read();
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
    public Cidr clusterCidr() {
        return ipv4(clusterCidrs);
    }

    /** The IPv4 network of services; {@link #serviceCidrs} has all, the primary family first. */
    public Cidr serviceCidr() {
        return ipv4(serviceCidrs);
    }

    private static Cidr ipv4(List<IpRange> ranges) {
        return ranges.stream()
                .filter(range -> range.family() == IpRange.Family.IPV4)
                .map(range -> Cidr.parse(range.toString()))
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

    /** Reads each setting and remembers what is wrong with it. */
    static final class Reader {
        private final Map<String, String> values = new TreeMap<>();
        private final List<String> faults = new ArrayList<>();

        Reader(Map<String, String> given) {
            for (Setting setting : Setting.values()) {
                String value = given.get(setting.key());
                values.put(setting.key(), value == null || value.isBlank() ? setting.defaultValue() : value.strip());
            }
            for (String key : given.keySet()) {
                if (!values.containsKey(key)) {
                    faults.add(key + ": no such setting; there are " + String.join(", ", values.keySet()));
                }
            }
        }

        Settings read() {
            Networks networks = new Networks(faults);
            List<IpRange> pods = networks.pods(text(Setting.CLUSTER_CIDR));
            int mask = number(Setting.NODE_CIDR_MASK, 8, 30);
            int maskIpv6 = number(Setting.NODE_CIDR_MASK_IPV6, 8, 126);
            networks.checkParts(pods, mask, maskIpv6);
            List<String> addresses = nodeAddresses();
            Settings settings = new Settings(
                    Path.of(required(Setting.DATA_DIR)),
                    matching(Setting.NODE_NAME, NODE_NAME, "lower-case letters, digits, '-' and '.'"),
                    addresses,
                    required(Setting.API_ADDRESS),
                    number(Setting.API_PORT, 1, 65535),
                    number(Setting.KUBELET_PORT, 1, 65535),
                    masterPorts(),
                    pods,
                    mask,
                    maskIpv6,
                    networks.services(text(Setting.SERVICE_CIDR), pods),
                    oneOf(Setting.NETWORK, Set.of(Setting.NETWORK.defaultValue(), "none")),
                    flag(Setting.NETWORK_POLICIES),
                    portRange(),
                    networks.nodePorts(text(Setting.NODE_PORT_ADDRESSES), addresses),
                    networks.balancers(text(Setting.LOAD_BALANCER)),
                    text(Setting.CLUSTER_DOMAIN),
                    database(),
                    Optional.of(text(Setting.CRI_SOCKET))
                            .filter(s -> !s.isEmpty())
                            .map(Path::of),
                    Path.of(text(Setting.CNI_BIN_DIR)),
                    cgroupRoot(),
                    masterUrl(),
                    flag(Setting.CONTROL_PLANE_ONLY),
                    flag(Setting.EMBEDDED_COMPONENTS),
                    matching(Setting.MASTER_HEAP, HEAP, "auto, or a number with m or g, such as 768m"),
                    javaOptions(),
                    file(Setting.SCHEDULER_CONFIG),
                    file(Setting.ENCRYPTION_PROVIDER_CONFIG),
                    AuditSettings.read(this, faults),
                    oneOf(Setting.LOG_LEVEL, Set.of("DEBUG", "INFO", "WARN", "ERROR")),
                    HostedSettings.read(this, faults));
            if (settings.worker() && settings.controlPlaneOnly()) {
                faults.add("control-plane-only: a worker, which has a master-url, has no control plane");
            }
            if (!faults.isEmpty()) {
                throw new InvalidSettingsException(faults);
            }
            return settings;
        }

        String text(Setting setting) {
            return values.get(setting.key());
        }

        /** Absolute, for the processes that read it have other working folders. */
        Optional<Path> file(Setting setting) {
            String value = text(setting);
            return value.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Path.of(value).toAbsolutePath());
        }

        Duration duration(Setting setting) {
            try {
                long millis = FormattedDuration.parse(text(setting)).toMillis();
                if (millis > 0) {
                    return Duration.ofMillis(millis);
                }
            } catch (IllegalArgumentException e) {
                // said below
            }
            faults.add(setting.key() + ": \"" + text(setting) + "\" is not a duration of 1ms or more, such as 30s");
            return Duration.ZERO;
        }

        private String required(Setting setting) {
            String value = text(setting);
            if (value.isEmpty()) {
                faults.add(setting.key() + ": is missing: " + setting.description());
            }
            return value;
        }

        private String matching(Setting setting, Pattern pattern, String what) {
            String value = required(setting);
            if (!value.isEmpty() && !pattern.matcher(value).matches()) {
                faults.add(setting.key() + ": \"" + value + "\" is not " + what);
            }
            return value;
        }

        private List<String> javaOptions() {
            List<String> options = Pattern.compile("\\s+")
                    .splitAsStream(text(Setting.MASTER_JAVA_OPTIONS))
                    .filter(option -> !option.isEmpty())
                    .toList();
            for (String option : options) {
                if (!option.startsWith("-")) {
                    faults.add(Setting.MASTER_JAVA_OPTIONS.key() + ": \"" + option
                            + "\" is not an option of Java's, such as -Xlog:gc");
                }
            }
            return options;
        }

        private String cgroupRoot() {
            String name = text(Setting.CGROUP_ROOT).replaceFirst("^/", "");
            if (!CGROUP.matcher(name).matches()) {
                faults.add("cgroup-root: \"" + name + "\" is not one name of letters, digits and '_', such as node2");
            }
            return name;
        }

        String oneOf(Setting setting, Set<String> allowed) {
            String value = text(setting);
            if (!allowed.contains(value)) {
                faults.add(setting.key() + ": \"" + value + "\" is none of " + String.join(", ", allowed));
            }
            return value;
        }

        boolean flag(Setting setting) {
            return oneOf(setting, Set.of("true", "false")).equals("true");
        }

        int number(Setting setting, int least, int most) {
            String value = text(setting);
            try {
                int number = Integer.parseInt(value);
                if (number >= least && number <= most) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // said below, with the range
            }
            faults.add(setting.key() + ": \"" + value + "\" is not a number from " + least + " to " + most);
            return least;
        }

        private MasterPorts masterPorts() {
            int[] ports = new int[3];
            Setting[] settings = {Setting.PEER_PORT, Setting.RAFT_PORT, Setting.DATABASE_PORT};
            for (int i = 0; i < settings.length; i++) {
                if (text(settings[i]).isEmpty()) {
                    values.put(settings[i].key(), afterApiPort(1 + i));
                }
                ports[i] = number(settings[i], 1, 65535);
            }
            return new MasterPorts(ports[0], ports[1], ports[2]);
        }

        /** A fault of the API's port is said once, there. */
        private String afterApiPort(int distance) {
            try {
                int port = Integer.parseInt(text(Setting.API_PORT)) + distance;
                // at the end of the range there is nothing after it
                return Integer.toString(port > 65535 ? port - 2 * distance : port);
            } catch (NumberFormatException e) {
                return Integer.toString(6443 + distance);
            }
        }

        private List<String> nodeAddresses() {
            List<String> addresses = Pattern.compile(",")
                    .splitAsStream(required(Setting.NODE_ADDRESS))
                    .map(String::strip)
                    .toList();
            if (addresses.size() > 2
                    || addresses.size() == 2
                            && !(Addresses.isIpv4(addresses.get(0)) && Addresses.isIpv6(addresses.get(1)))) {
                faults.add("node-address: beside an IPv4 address there may be an IPv6 one after a comma, and no other");
            }
            return addresses;
        }

        private PortRange portRange() {
            String value = text(Setting.NODE_PORT_RANGE);
            String[] ends = value.split("-", -1);
            try {
                if (ends.length == 2) {
                    int first = Integer.parseInt(ends[0].strip());
                    int last = Integer.parseInt(ends[1].strip());
                    if (first >= 1 && first <= last && last <= 65535) {
                        return new PortRange(first, last);
                    }
                }
            } catch (NumberFormatException e) {
                // said below
            }
            faults.add("node-port-range: \"" + value + "\" is not a range of ports such as 30000-32767");
            return null;
        }

        private Optional<URI> masterUrl() {
            String text = text(Setting.MASTER_URL);
            if (text.isEmpty()) {
                return Optional.empty();
            }
            try {
                URI url = new URI(text);
                if ("https".equals(url.getScheme())
                        && url.getHost() != null
                        && url.getPort() > 0
                        && url.getPath().isEmpty()) {
                    return Optional.of(url);
                }
            } catch (URISyntaxException e) {
                // said below
            }
            faults.add("master-url: \"" + text + "\" is not the URL of an API server such as https://10.0.0.5:6443");
            return Optional.empty();
        }

        private Optional<Database> database() {
            String url = text(Setting.DATABASE_URL);
            if (url.isEmpty()) {
                return Optional.empty();
            }
            if (!url.startsWith("jdbc:postgresql:")) {
                faults.add("database-url: \"" + url + "\" does not begin with jdbc:postgresql:");
            }
            return Optional.of(new Database(url, text(Setting.DATABASE_USER), text(Setting.DATABASE_PASSWORD)));
        }
    }
}
