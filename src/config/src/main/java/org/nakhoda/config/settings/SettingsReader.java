package org.nakhoda.config.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.validation.AddressValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.config.settings.Settings.Database;
import org.nakhoda.config.settings.Settings.MasterPorts;
import org.nakhoda.config.settings.Settings.PortRange;

/** Reads each setting and remembers what is wrong with it. */
final class SettingsReader {
    private static final Pattern NODE_NAME =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final Pattern CGROUP = Pattern.compile("\\w*");
    private static final Pattern HEAP = Pattern.compile("auto|[1-9][0-9]*[mMgG]");

    private final Map<String, String> values = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();

    SettingsReader(Map<String, String> given) {
        for (Setting setting : Setting.values()) {
            String value = given.get(setting.key());
            values.put(setting.key(), value == null || value.isBlank() ? setting.defaultValue() : value.strip());
        }
        for (String key : given.keySet()) {
            if (!values.containsKey(key)) {
                faults.add(key + ": unknown setting; valid settings: " + String.join(", ", values.keySet()));
            }
        }
    }

    Settings read() {
        NetworkSettingsReader networks = new NetworkSettingsReader(faults);
        List<IpRange> pods = networks.pods(text(Setting.CLUSTER_CIDR));
        int mask = number(Setting.NODE_CIDR_MASK, 8, 30);
        int maskIpv6 = number(Setting.NODE_CIDR_MASK_IPV6, 8, 126);
        networks.checkParts(pods, mask, maskIpv6);
        List<String> addresses = nodeAddresses();
        Settings settings = new Settings(
                Path.of(required(Setting.DATA_DIR)),
                matching(Setting.NODE_NAME, NODE_NAME, "lower-case letters, digits, '-' and '.'"),
                addresses,
                tlsSans(),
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
                text(Setting.DNS_EGRESS_POLICY).isEmpty()
                        ? Optional.empty()
                        : Optional.of(choice(
                                Setting.DNS_EGRESS_POLICY, DnsNetworkPolicyMode.values(), DnsNetworkPolicyMode::text)),
                DnsSettings.read(this, faults),
                portRange(),
                networks.nodePorts(text(Setting.NODE_PORT_ADDRESSES), addresses),
                networks.balancers(text(Setting.LOAD_BALANCER)),
                text(Setting.CLUSTER_DOMAIN),
                database(),
                Optional.of(text(Setting.CRI_SOCKET)).filter(s -> !s.isEmpty()).map(Path::of),
                file(Setting.CONTAINERD_CONFIG_DIR),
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
                duration(Setting.HISTORY_AGE),
                bytes(Setting.HISTORY_SIZE),
                LoginSettings.read(this, faults),
                AccessSettings.read(this, faults),
                MetricsSettings.read(this, faults),
                NodeSettings.read(this, faults),
                oneOf(Setting.LOG_LEVEL, Set.of("DEBUG", "INFO", "WARN", "ERROR")),
                ApplicationServerSettings.read(this, faults));
        if (settings.worker() && settings.controlPlaneOnly()) {
            faults.add("control-plane-only: cannot be used with master-url, because a worker has no control plane");
        }
        if (settings.criSocket().isPresent() && settings.containerdConfigDir().isPresent()) {
            faults.add("containerd-config-dir: has no effect with cri-socket; configure that runtime itself");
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
        return value.isEmpty() ? Optional.empty() : Optional.of(Path.of(value).toAbsolutePath());
    }

    Duration duration(Setting setting) {
        try {
            long millis = DurationFormatParser.parse(text(setting)).toMillis();
            if (millis > 0) {
                return Duration.ofMillis(millis);
            }
        } catch (IllegalArgumentException e) {
            // said below
        }
        faults.add(setting.key() + ": \"" + text(setting) + "\" is not a duration of 1ms or more, such as 30s");
        return Duration.ZERO;
    }

    private long bytes(Setting setting) {
        try {
            Quantity size = Quantity.parse(text(setting));
            if (size.compareTo(Quantity.ofBytes(1 << 20)) >= 0 && size.compareTo(Quantity.ofBytes(1L << 60)) <= 0) {
                return size.value();
            }
        } catch (IllegalArgumentException e) {
            // said below
        }
        faults.add(setting.key() + ": \"" + text(setting) + "\" is not a size of 1Mi or more, such as 2Gi");
        return 0;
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

    private List<String> tlsSans() {
        List<String> names = items(Setting.TLS_SAN).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        for (String name : names) {
            boolean dnsName =
                    NameValidation.subdomain(name.replaceFirst("^\\*\\.", "")) == null && !name.matches("[0-9.]+");
            if (!dnsName && IpAddress.tryParse(name).isEmpty()) {
                faults.add(
                        "tls-san: \"" + name + "\" is neither a DNS name nor an IP address; leave out scheme and port");
            }
        }
        return names;
    }

    private List<String> javaOptions() {
        List<String> options = Pattern.compile("\\s+")
                .splitAsStream(text(Setting.MASTER_JAVA_OPTIONS))
                .filter(option -> !option.isEmpty())
                .toList();
        for (String option : options) {
            if (!option.startsWith("-")) {
                faults.add(Setting.MASTER_JAVA_OPTIONS.key() + ": \"" + option
                        + "\" is not a JVM option, such as -Xlog:gc");
            }
        }
        return options;
    }

    private String cgroupRoot() {
        String name = text(Setting.CGROUP_ROOT).replaceFirst("^/", "");
        if (!CGROUP.matcher(name).matches()) {
            faults.add("cgroup-root: \"" + name + "\" must be a single name of letters, digits and '_', such as node2");
        }
        return name;
    }

    String oneOf(Setting setting, Set<String> allowed) {
        String value = text(setting);
        if (!allowed.contains(value)) {
            faults.add(setting.key() + ": \"" + value + "\" must be one of " + String.join(", ", allowed));
        }
        return value;
    }

    /** The first of the values stands in for one that is at fault. */
    <T> T choice(Setting setting, T[] values, Function<T, String> spelling) {
        return choice(setting, text(setting), values, spelling).orElse(values[0]);
    }

    <T> Optional<T> choice(Setting setting, String text, T[] values, Function<T, String> spelling) {
        Optional<T> found = Stream.of(values)
                .filter(value -> spelling.apply(value).equals(text))
                .findFirst();
        if (found.isEmpty()) {
            faults.add(setting.key() + ": \"" + text + "\" must be one of "
                    + Stream.of(values).map(spelling).collect(Collectors.joining(", ")));
        }
        return found;
    }

    /** What is separated by commas. */
    List<String> items(Setting setting) {
        return Stream.of(text(setting).replace(" ", "").split(","))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Empty if it is no http or https URL. */
    static Optional<URI> webUrl(String text) {
        try {
            return Optional.of(new URI(text)).filter(one -> one.getHost() != null && text.matches("https?://.*"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    Duration durationOrZero(Setting setting) {
        return text(setting).matches("0+[smh]?") ? Duration.ZERO : duration(setting);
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
                        && !(AddressValidation.isIpv4(addresses.get(0))
                                && AddressValidation.isIpv6(addresses.get(1)))) {
            faults.add("node-address: must be an IPv4 address, optionally followed by a comma and one IPv6 address");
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
            faults.add("database-url: \"" + url + "\" does not start with jdbc:postgresql:");
        }
        return Optional.of(new Database(url, text(Setting.DATABASE_USER), text(Setting.DATABASE_PASSWORD)));
    }
}
