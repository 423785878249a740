package org.nakhoda.config.resolver;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.AuditSettings;
import org.nakhoda.config.settings.CpuMemoryTopologySettings;
import org.nakhoda.config.settings.ImageSettings;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** {@code DATA/run/settings.properties}: the resolved settings, for the other processes of this machine. */
public final class SettingsFile {
    private static final Set<Setting> SECRET = Set.of(Setting.DATABASE_PASSWORD, Setting.REGISTRY_PROXY);

    private static final Set<Setting> MAY_CONTAIN_CREDENTIALS = Set.of(
            Setting.DATABASE_PASSWORD,
            Setting.DATABASE_URL,
            Setting.JOIN,
            Setting.MANIFEST_URL,
            Setting.MASTER_JAVA_OPTIONS,
            Setting.OIDC_AUTH_PARAMETERS,
            Setting.REGISTRY_MIRRORS,
            Setting.REGISTRY_PROXY);

    private SettingsFile() {}

    public static void write(Path file, Settings settings) throws IOException {
        Properties properties = new Properties();
        toMap(settings).forEach((setting, value) -> properties.setProperty(setting.key(), value));
        StringWriter text = new StringWriter();
        properties.store(
                text, "Rewritten at every start. Change the flags, the environment or nakhoda.properties instead.");
        PrivateFiles.writeDurably(file, text.toString());
    }

    public static Settings read(Path file) throws IOException {
        return Settings.of(PropertiesFile.read(file).values());
    }

    /**
     * {@code DATA/nakhoda.properties}: what is not the default, so that a later start of this data folder needs to be told
     * nothing. The machine's own name, address and ports are there in any case, for others know it by them.
     */
    public static void writeChosen(Path file, Settings settings) throws IOException {
        Properties properties = new Properties();
        toMap(settings).forEach((setting, value) -> {
            if (setting != Setting.DATA_DIR && !value.isEmpty() && !value.equals(setting.defaultValue())) {
                properties.setProperty(setting.key(), value);
            }
        });
        StringWriter text = new StringWriter();
        properties.store(text, "Written by nakhoda join. Cluster-wide settings must be the same on all masters.");
        PrivateFiles.writeDurably(file, text.toString());
    }

    /** What {@link #writeChosen} has written; what is not there was the default. */
    public static Map<Setting, String> readChosen(Path file) throws IOException {
        Map<String, String> values =
                Files.isRegularFile(file) ? PropertiesFile.read(file).values() : Map.of();
        Map<Setting, String> chosen = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            chosen.put(setting, values.getOrDefault(setting.key(), setting.defaultValue()));
        }
        return chosen;
    }

    /**
     * @return these settings with some changed
     * @throws org.nakhoda.config.settings.InvalidSettingsException if they do not fit together
     */
    public static Settings with(Settings settings, Map<Setting, String> changes) {
        Map<String, String> values = new TreeMap<>();
        toMap(settings).forEach((setting, value) -> values.put(setting.key(), value));
        changes.forEach((setting, value) -> values.put(setting.key(), value));
        return Settings.of(values);
    }

    /** A line for each setting that is another one, secrets left out. */
    public static List<String> differences(Settings from, Settings to) {
        Map<Setting, String> before = toMap(from);
        List<String> lines = new ArrayList<>();
        toMap(to).forEach((setting, value) -> {
            if (!value.equals(before.get(setting))) {
                lines.add(setting.key() + (SECRET.contains(setting) ? "" : "=" + value));
            }
        });
        return lines;
    }

    /** All settings by key. Those that can contain credentials show only whether they are set. */
    public static SortedMap<String, String> redacted(Settings settings) {
        SortedMap<String, String> values = new TreeMap<>();
        toMap(settings)
                .forEach((setting, value) -> values.put(
                        setting.key(),
                        MAY_CONTAIN_CREDENTIALS.contains(setting) && !value.isEmpty() ? "REDACTED" : value));
        return values;
    }

    static Map<Setting, String> toMap(Settings settings) {
        Map<Setting, String> values = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            values.put(setting, value(setting, settings));
        }
        return values;
    }

    /** As it would stand in a file. */
    public static String value(Setting setting, Settings s) {
        AuditSettings.Log log = s.audit().log();
        AuditSettings.Webhook webhook = s.audit().webhook();
        LoginSettings.Oidc oidc = s.login().oidc();
        CpuMemoryTopologySettings hardware = s.node().hardware();
        ImageSettings images = s.node().images();
        return switch (setting) {
            case DATA_DIR -> s.dataDir().toString();
            case NODE_NAME -> s.nodeName();
            case NODE_ADDRESS -> String.join(",", s.nodeAddresses());
            case NODE_LABELS -> joined(s.node().registration().labels().entrySet());
            case NODE_TAINTS -> joined(s.node().registration().taints());
            case TLS_SAN -> joined(s.tlsSans());
            case API_ADDRESS -> s.apiAddress();
            case API_PORT -> Integer.toString(s.apiPort());
            case KUBELET_PORT -> Integer.toString(s.kubeletPort());
            case PEER_PORT -> Integer.toString(s.masterPorts().peer());
            case RAFT_PORT -> Integer.toString(s.masterPorts().raft());
            case DATABASE_PORT -> Integer.toString(s.masterPorts().database());
            case CLUSTER_CIDR -> s.clusterCidrs().stream().map(Object::toString).collect(Collectors.joining(","));
            case NODE_CIDR_MASK -> Integer.toString(s.nodeCidrMask());
            case NODE_CIDR_MASK_IPV6 -> Integer.toString(s.nodeCidrMaskIpv6());
            case SERVICE_CIDR -> s.serviceCidrs().stream().map(Object::toString).collect(Collectors.joining(","));
            case NETWORK -> s.network();
            case NETWORK_POLICIES -> Boolean.toString(s.networkPolicies());
            case DNS_EGRESS_POLICY ->
                s.dnsEgressPolicy().map(DnsNetworkPolicyMode::text).orElse("");
            case DNS_UPSTREAMS -> s.dns().upstreamsText();
            case DNS_STUB_DOMAINS -> joined(s.dns().stubDomains());
            case DNS_HOSTS -> joined(s.dns().hosts());
            case NODE_PORT_RANGE ->
                s.nodePortRange().first() + "-" + s.nodePortRange().last();
            case NODE_PORT_ADDRESSES ->
                s.nodePortAddresses().stream().map(Object::toString).collect(Collectors.joining(","));
            case LOAD_BALANCER -> balancerAddresses(s);
            case CLUSTER_DOMAIN -> s.clusterDomain();
            case DATABASE_URL ->
                s.externalDatabase().map(Settings.Database::url).orElse("");
            case DATABASE_USER ->
                s.externalDatabase().map(Settings.Database::user).orElse("");
            case DATABASE_PASSWORD ->
                s.externalDatabase().map(Settings.Database::password).orElse("");
            case CRI_SOCKET -> text(s.criSocket());
            case CONTAINERD_CONFIG_DIR -> text(s.containerdConfigDir());
            case CNI_BIN_DIR -> s.cniBinDir().toString();
            case CGROUP_ROOT -> s.cgroupRoot();
            case EVICTION_HARD -> s.node().thresholdsText();
            case EVICTION_SOFT -> NodeSettings.text(s.node().soft().thresholds());
            case EVICTION_SOFT_GRACE_PERIOD -> s.node().soft().gracePeriodsText();
            case EVICTION_MAX_POD_GRACE_PERIOD ->
                Long.toString(s.node().soft().longestPodGrace().toSeconds());
            case MAX_PODS -> Integer.toString(s.node().mostPods());
            case MAX_RESTART_BACKOFF -> text(s.node().longestBackoff());
            case RESERVED -> s.node().reservedText();
            case IMAGE_GC_HIGH -> Integer.toString(s.node().imagesHigh());
            case IMAGE_GC_LOW -> Integer.toString(s.node().imagesLow());
            case MANIFEST_URL -> s.node().manifestUrl().map(Object::toString).orElse("");
            case KUBELET_DIR ->
                s.node().kubeletDir().equals(NodeSettings.defaultKubeletDir(s.dataDir()))
                        ? ""
                        : s.node().kubeletDir().toString();
            case POD_LOG_DIR -> s.node().podLogDir().map(Path::toString).orElse("");
            case CPU_MANAGER -> CpuMemoryTopologySettings.text(hardware.cpuManager());
            case CPU_MANAGER_OPTIONS ->
                joined(hardware.cpuManagerOptions().stream()
                        .map(CpuMemoryTopologySettings::text)
                        .toList());
            case RESERVED_CPUS -> joined(hardware.reservedCpus());
            case MEMORY_MANAGER -> CpuMemoryTopologySettings.text(hardware.memoryManager());
            case TOPOLOGY_MANAGER -> CpuMemoryTopologySettings.text(hardware.topologyManager());
            case TOPOLOGY_SCOPE -> CpuMemoryTopologySettings.text(hardware.topologyScope());
            case SHUTDOWN_GRACE -> text(s.node().shutdownGrace());
            case SHUTDOWN_GRACE_CRITICAL -> text(s.node().shutdownGraceCritical());
            case SYSTEM_LOGS -> Boolean.toString(s.node().systemLogs());
            case SWAP_BEHAVIOR -> s.node().isolation().swap().text();
            case ALLOWED_UNSAFE_SYSCTLS -> joined(s.node().isolation().unsafeSysctls());
            case SECCOMP_DEFAULT -> Boolean.toString(s.node().isolation().seccompDefault());
            case REGISTRY_MIRRORS -> joined(images.mirrors());
            case REGISTRY_CA_FILE -> text(images.caFile());
            case REGISTRY_PROXY -> images.proxy().map(Object::toString).orElse("");
            case REGISTRY_NO_PROXY -> joined(images.noProxy());
            case IMAGE_ARCHIVES -> text(images.archives());
            case IMAGE_PULLS -> Integer.toString(images.parallelPulls());
            case IMAGE_CREDENTIAL_PROVIDER_CONFIG -> text(images.providerConfig());
            case IMAGE_CREDENTIAL_PROVIDER_BIN_DIR -> text(images.providerFolder());
            case IMAGE_VERIFICATION -> images.verification().text();
            case IMAGE_VERIFICATION_ALLOWLIST -> joined(images.allowlist());
            case MASTER_URL -> s.masterUrl().map(Object::toString).orElse("");
            case CONTROL_PLANE_ONLY -> Boolean.toString(s.controlPlaneOnly());
            case EMBEDDED_COMPONENTS -> Boolean.toString(s.embeddedComponents());
            case MASTER_HEAP -> s.masterHeap();
            case MASTER_JAVA_OPTIONS -> String.join(" ", s.masterJavaOptions());
            case SCHEDULER_METRICS_PORT -> Integer.toString(s.metrics().schedulerPort());
            case CONTROLLER_METRICS_PORT -> Integer.toString(s.metrics().controllerPort());
            case NODE_METRICS_ADDRESS -> s.metrics().nodeAddressText();
            case AUTHENTICATION_CONFIG -> text(s.access().authenticationConfig());
            case AUTHORIZATION_CONFIG -> text(s.access().authorizationConfig());
            case ADMISSION_CONTROL_CONFIG_FILE -> text(s.access().admissionConfig());
            case ENABLE_ADMISSION_PLUGINS -> joined(s.access().enabledPlugins());
            case DISABLE_ADMISSION_PLUGINS -> joined(s.access().disabledPlugins());
            case SERVICE_ACCOUNT_ISSUER -> joined(s.access().issuers());
            case SERVICE_ACCOUNT_JWKS_URI -> s.access().jwksUri();
            case API_AUDIENCES -> joined(s.access().audiences());
            case CLOUD_PROVIDER -> s.node().registration().externalCloudProvider() ? "external" : "none";
            case PROVIDER_ID -> s.node().registration().providerId();
            case SCHEDULER_CONFIG -> text(s.schedulerConfig());
            case ENCRYPTION_PROVIDER_CONFIG -> text(s.encryptionProviderConfig());
            case AUDIT_POLICY_FILE -> text(s.audit().policyFile());
            case AUDIT_LOG_PATH -> text(log.path());
            case AUDIT_LOG_MODE -> log.mode().text();
            case AUDIT_LOG_MAXSIZE -> Integer.toString(log.maxMegabytes());
            case AUDIT_LOG_MAXAGE -> Long.toString(log.maxAge().toDays());
            case AUDIT_LOG_MAXBACKUP -> Integer.toString(log.maxBackups());
            case AUDIT_LOG_COMPRESS -> Boolean.toString(log.compress());
            case AUDIT_WEBHOOK_CONFIG_FILE -> text(webhook.configFile());
            case AUDIT_WEBHOOK_BATCH_BUFFER_SIZE -> Integer.toString(webhook.bufferSize());
            case AUDIT_WEBHOOK_BATCH_MAX_SIZE -> Integer.toString(webhook.batchSize());
            case AUDIT_WEBHOOK_BATCH_MAX_WAIT -> text(webhook.batchWait());
            case AUDIT_WEBHOOK_INITIAL_BACKOFF -> text(webhook.initialBackoff());
            case HISTORY_AGE -> inHours(s.historyAge());
            case HISTORY_SIZE -> Quantity.ofBytes(s.historySize()).toString();
            case SESSION_IDLE -> inHours(s.login().sessionIdle());
            case SESSION_LIFETIME -> inHours(s.login().sessionLifetime());
            case OIDC_ISSUER_URL -> oidc.issuer();
            case OIDC_CLIENT_ID -> oidc.clientId();
            case OIDC_CLIENT_SECRET_FILE -> text(oidc.clientSecretFile());
            case OIDC_CA_FILE -> text(oidc.caFile());
            case OIDC_USERNAME_CLAIM -> oidc.usernameClaim();
            case OIDC_USERNAME_PREFIX -> oidc.usernamePrefix();
            case OIDC_GROUPS_CLAIM -> oidc.groupsClaim();
            case OIDC_GROUPS_PREFIX -> oidc.groupsPrefix();
            case OIDC_REQUIRED_CLAIM -> pairs(oidc.requiredClaims());
            case OIDC_SIGNING_ALGS -> String.join(",", oidc.algorithms());
            case OIDC_SCOPES -> String.join(",", oidc.scopes());
            case OIDC_AUTH_PARAMETERS -> pairs(oidc.authParameters());
            case LOG_LEVEL -> s.logLevel();
            case DATA_SOURCE -> s.hosted().dataSource().orElse("");
            case JOIN -> s.hosted().join().orElse("");
            case SCHEDULER_KUBECONFIG -> text(s.hosted().schedulerKubeconfig());
            case CONTROLLERS_KUBECONFIG -> text(s.hosted().controllersKubeconfig());
        };
    }

    private static String joined(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(","));
    }

    private static String text(Optional<Path> file) {
        return file.map(Path::toString).orElse("");
    }

    private static String text(Duration duration) {
        return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }

    /** Where they are whole. */
    private static String pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> pair.getKey() + "=" + pair.getValue())
                .collect(Collectors.joining(","));
    }

    private static String inHours(Duration duration) {
        return duration.equals(Duration.ofHours(duration.toHours())) ? duration.toHours() + "h" : text(duration);
    }

    private static String balancerAddresses(Settings settings) {
        return settings.balancerAddresses()
                .map(pool -> pool.isEmpty()
                        ? "nodes"
                        : pool.stream().map(Object::toString).collect(Collectors.joining(",")))
                .orElse("none");
    }

    /** The settings of the cluster that was last started with this data folder; none if a power loss left the file empty. */
    public static Optional<Settings> readIfThere(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) > 0 ? Optional.of(read(file)) : Optional.empty();
    }
}
