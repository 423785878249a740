package org.nakhoda.config.settings;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Every setting, once: its name, its default and its description. In a properties file the name stands as it is, in the
 * environment as {@code NAKHODA_API_PORT}, on the command line as {@code --api-port}, as a system property as {@code nakhoda.api-port}.
 */
public enum Setting {
    DATA_DIR(
            "data-dir",
            "",
            Group.GENERAL,
            "Directory for all data. Default: /var/lib/nakhoda for root, ~/.nakhoda for other users."),
    NODE_NAME("node-name", "", Group.NODE, "Name of this machine's node. Default: the host name."),
    NODE_ADDRESS(
            "node-address",
            "",
            Group.NODE,
            "IP address at which other nodes and pods reach this machine, optionally followed by a comma and an IPv6 address. Default: detected."),
    NODE_LABELS("node-labels", "", Group.NODE, "Labels of this machine's node, as comma-separated KEY=VALUE pairs."),
    NODE_TAINTS(
            "node-taints",
            "",
            Group.NODE,
            "Taints with which the node is first registered, as comma-separated KEY=VALUE:EFFECT or KEY:EFFECT."),
    CLOUD_PROVIDER(
            "cloud-provider",
            "none",
            Group.NODE,
            "none, or external to let a cloud controller manager initialize the node and set its addresses."),
    PROVIDER_ID(
            "provider-id", "", Group.NODE, "The cloud provider's ID of this machine, for the node's spec.providerID."),
    TLS_SAN(
            "tls-san",
            "",
            Group.CONTROL_PLANE,
            "Additional DNS names and IP addresses for this master's API certificate, comma-separated."),
    API_ADDRESS("api-address", "0.0.0.0", Group.CONTROL_PLANE, "Address on which the API server listens."),
    API_PORT("api-port", "6443", Group.CONTROL_PLANE, "Port of the API server."),
    KUBELET_PORT("kubelet-port", "10250", Group.NODE, "Port of the node agent."),
    PEER_PORT("peer-port", "", Group.CONTROL_PLANE, "Port for traffic between masters. Default: api-port + 1."),
    RAFT_PORT("raft-port", "", Group.CONTROL_PLANE, "Port for leader election. Default: api-port + 2."),
    DATABASE_PORT(
            "database-port",
            "",
            Group.DATABASE,
            "Port of the embedded database, open to other masters only. Default: api-port + 3."),
    CLUSTER_CIDR(
            "cluster-cidr",
            "10.244.0.0/16",
            Group.NETWORK,
            "Pod network: an IPv4 CIDR, optionally followed by a comma and an IPv6 CIDR for dual-stack pods."),
    NODE_CIDR_MASK("node-cidr-mask", "24", Group.NETWORK, "Prefix length of each node's part of the IPv4 pod network."),
    NODE_CIDR_MASK_IPV6(
            "node-cidr-mask-ipv6",
            "64",
            Group.NETWORK,
            "Prefix length of each node's part of the IPv6 pod network, at most 16 more than the network's own."),
    SERVICE_CIDR(
            "service-cidr",
            "10.96.0.0/16",
            Group.NETWORK,
            "Service network: an IPv4 CIDR, optionally followed by a comma and an IPv6 CIDR for dual-stack Services."),
    NETWORK(
            "network",
            "nakhoda",
            Group.NETWORK,
            "Pod network implementation: nakhoda, or none to install another CNI plugin."),
    NETWORK_POLICIES(
            "network-policies",
            "true",
            Group.NETWORK,
            "Enforce NetworkPolicies. Set it to false if another CNI plugin enforces them."),
    DNS_EGRESS_POLICY(
            "dns-egress-policy",
            "",
            Group.DNS,
            "Whether egress NetworkPolicies apply to cluster DNS: enforce or exempt. Default: the cluster's current mode."),
    DNS_UPSTREAMS(
            "dns-upstreams",
            "",
            Group.DNS,
            "Upstream DNS servers, comma-separated, or the path of a resolv.conf. Default: the host's."),
    DNS_STUB_DOMAINS(
            "dns-stub-domains",
            "",
            Group.DNS,
            "Domains with their own DNS servers, as comma-separated DOMAIN=SERVER pairs."),
    DNS_HOSTS("dns-hosts", "", Group.DNS, "Static host entries, as comma-separated NAME=ADDRESS pairs."),
    NODE_PORT_RANGE("node-port-range", "30000-32767", Group.NETWORK, "Port range for NodePort Services."),
    NODE_PORT_ADDRESSES(
            "node-port-addresses",
            "",
            Group.NETWORK,
            "CIDRs of the local addresses that accept node ports, or primary for node-address. Default: all."),
    LOAD_BALANCER(
            "load-balancer",
            "nodes",
            Group.NETWORK,
            "Source of LoadBalancer addresses: nodes, none, or CIDRs such as 192.0.2.240/28."),
    CLUSTER_DOMAIN("cluster-domain", "cluster.local", Group.DNS, "DNS domain of the cluster."),
    DATABASE_URL(
            "database-url",
            "",
            Group.DATABASE,
            "JDBC URL of an external PostgreSQL 15 or later. Default: the embedded database."),
    DATABASE_USER("database-user", "", Group.DATABASE, "User of the external database."),
    DATABASE_PASSWORD("database-password", "", Group.DATABASE, "Password of the external database."),
    CRI_SOCKET(
            "cri-socket", "", Group.RUNTIME, "Unix socket of a running CRI runtime. Default: the embedded containerd."),
    CONTAINERD_CONFIG_DIR(
            "containerd-config-dir",
            "",
            Group.RUNTIME,
            "Directory of *.toml drop-in files for the embedded containerd."),
    CNI_BIN_DIR(
            "cni-bin-dir",
            "/usr/lib/cni",
            Group.RUNTIME,
            "Directory of the CNI plugins. If it is not set, /usr/libexec/cni and /opt/cni/bin are tried too."),
    CGROUP_ROOT(
            "cgroup-root",
            "",
            Group.NODE,
            "Parent cgroup of all pods. Each of several nodes on one machine needs its own."),
    EVICTION_HARD(
            "eviction-hard",
            "memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%,imagefs.inodesFree<5%",
            Group.RESOURCES,
            "Hard eviction thresholds, as the kubelet's flag, or none."),
    EVICTION_SOFT("eviction-soft", "", Group.RESOURCES, "Soft eviction thresholds, such as memory.available<500Mi."),
    EVICTION_SOFT_GRACE_PERIOD(
            "eviction-soft-grace-period",
            "",
            Group.RESOURCES,
            "Grace period of each soft eviction threshold, such as memory.available=1m30s."),
    EVICTION_MAX_POD_GRACE_PERIOD(
            "eviction-max-pod-grace-period",
            "0",
            Group.RESOURCES,
            "Longest termination grace period after a soft eviction, in seconds."),
    MAX_PODS(
            "max-pods",
            "110",
            Group.NODE,
            "Maximum number of pods on the node. More than 250 need a shorter node-cidr-mask."),
    MAX_RESTART_BACKOFF(
            "max-restart-backoff",
            "5m",
            Group.NODE,
            "Longest restart delay of a container in CrashLoopBackOff, from 1s to 5m."),
    RESERVED(
            "reserved",
            "",
            Group.RESOURCES,
            "Resources reserved for the system, such as cpu=500m,memory=1Gi,ephemeral-storage=5Gi."),
    IMAGE_GC_HIGH(
            "image-gc-high",
            "85",
            Group.IMAGES,
            "Disk usage, in percent, at which image garbage collection starts. 100 disables it."),
    IMAGE_GC_LOW(
            "image-gc-low", "80", Group.IMAGES, "Disk usage, in percent, at which image garbage collection stops."),
    MANIFEST_URL("manifest-url", "", Group.NODE, "URL of static pod manifests for this node."),
    KUBELET_DIR(
            "kubelet-dir",
            "",
            Group.NODE,
            "Kubelet root directory, where drivers expect it. Default: /var/lib/kubelet if data-dir is /var/lib/nakhoda, otherwise DATA_DIR/node/kubelet."),
    POD_LOG_DIR(
            "pod-log-dir",
            "",
            Group.NODE,
            "Parent of the container log directories pods and containers. Use /var/log for log collectors. Default: DATA_DIR/logs."),
    CPU_MANAGER(
            "cpu-manager",
            "none",
            Group.RESOURCES,
            "CPU manager policy: none, or static to give exclusive CPUs to Guaranteed pods that request whole CPUs."),
    CPU_MANAGER_OPTIONS(
            "cpu-manager-options",
            "",
            Group.RESOURCES,
            "CPU manager policy options: any of full-pcpus-only, strict-cpu-reservation, distribute-cpus-across-numa, prefer-align-cpus-by-uncorecache."),
    RESERVED_CPUS("reserved-cpus", "", Group.RESOURCES, "CPUs that no pod gets exclusively, such as 0,2-3."),
    MEMORY_MANAGER(
            "memory-manager",
            "none",
            Group.RESOURCES,
            "Memory manager policy: none, or static to give Guaranteed pods memory from as few NUMA nodes as possible."),
    TOPOLOGY_MANAGER(
            "topology-manager",
            "none",
            Group.RESOURCES,
            "Topology manager policy: none, best-effort, restricted or single-numa-node."),
    TOPOLOGY_SCOPE("topology-scope", "container", Group.RESOURCES, "Topology manager scope: container or pod."),
    SHUTDOWN_GRACE(
            "shutdown-grace",
            "0s",
            Group.NODE,
            "Time that pods get to terminate when the machine shuts down, 4m at most."),
    SHUTDOWN_GRACE_CRITICAL(
            "shutdown-grace-critical",
            "0s",
            Group.NODE,
            "The last part of shutdown-grace, which is reserved for critical pods."),
    SYSTEM_LOGS(
            "system-logs",
            "false",
            Group.NODE,
            "Allow queries of the machine's logs through the node's /logs/ endpoint."),
    SWAP_BEHAVIOR(
            "swap-behavior",
            "NoSwap",
            Group.RESOURCES,
            "NoSwap, or LimitedSwap to let Burstable pods swap in proportion to their memory requests."),
    ALLOWED_UNSAFE_SYSCTLS(
            "allowed-unsafe-sysctls",
            "",
            Group.RUNTIME,
            "Unsafe sysctls that pods may set, such as net.core.somaxconn,kernel.msg*."),
    SECCOMP_DEFAULT(
            "seccomp-default",
            "false",
            Group.RUNTIME,
            "Use the runtime's default seccomp profile for unprivileged containers that name none."),
    REGISTRY_MIRRORS(
            "registry-mirrors",
            "",
            Group.IMAGES,
            "Registry mirrors, as comma-separated REGISTRY=URL pairs. * matches all registries."),
    REGISTRY_CA_FILE(
            "registry-ca-file", "", Group.IMAGES, "File with additional CA certificates for registries and mirrors."),
    REGISTRY_PROXY("registry-proxy", "", Group.IMAGES, "URL of the HTTP proxy for image pulls."),
    REGISTRY_NO_PROXY(
            "registry-no-proxy",
            "",
            Group.IMAGES,
            "Hosts, domains and CIDRs that bypass registry-proxy, comma-separated."),
    IMAGE_ARCHIVES(
            "image-archives",
            "",
            Group.IMAGES,
            "Directory of image archives, which are imported and never garbage collected."),
    IMAGE_PULLS("image-pulls", "5", Group.IMAGES, "Maximum number of parallel image pulls."),
    IMAGE_CREDENTIAL_PROVIDER_CONFIG(
            "image-credential-provider-config", "", Group.IMAGES, "File or directory with a CredentialProviderConfig."),
    IMAGE_CREDENTIAL_PROVIDER_BIN_DIR(
            "image-credential-provider-bin-dir", "", Group.IMAGES, "Directory of the credential provider plugins."),
    IMAGE_VERIFICATION(
            "image-verification",
            "NeverVerifyPreloadedImages",
            Group.IMAGES,
            "Which images on the node a pod may use without credentials: NeverVerify, NeverVerifyPreloadedImages, NeverVerifyAllowlistedImages or AlwaysVerify."),
    IMAGE_VERIFICATION_ALLOWLIST(
            "image-verification-allowlist",
            "",
            Group.IMAGES,
            "Images for NeverVerifyAllowlistedImages, such as example.com/team/*."),
    MASTER_URL(
            "master-url",
            "",
            Group.GENERAL,
            "URL of the master that this worker connects to, such as https://10.0.0.5:6443. `nakhoda join` sets it. Without it the machine is a master."),
    CONTROL_PLANE_ONLY("control-plane-only", "false", Group.GENERAL, "Do not start a node agent on this machine."),
    EMBEDDED_COMPONENTS(
            "embedded-components",
            "true",
            Group.CONTROL_PLANE,
            "Run the scheduler and the controllers inside the master."),
    MASTER_HEAP(
            "master-heap",
            "auto",
            Group.CONTROL_PLANE,
            "Maximum Java heap of the master. auto is half of the memory with control-plane-only, otherwise a quarter, and at least 768m."),
    MASTER_JAVA_OPTIONS(
            "master-java-options",
            "",
            Group.CONTROL_PLANE,
            "Additional JVM options for the master, separated by spaces, such as -Xlog:gc."),
    SCHEDULER_METRICS_PORT(
            "scheduler-metrics-port",
            "",
            Group.MONITORING,
            "Port of the scheduler's metrics, or 0 for none. Default: 10259 if api-port is 6443, otherwise 0."),
    CONTROLLER_METRICS_PORT(
            "controller-metrics-port",
            "",
            Group.MONITORING,
            "Port of the controllers' metrics, or 0 for none. Default: 10257 if api-port is 6443, otherwise 0."),
    NODE_METRICS_ADDRESS(
            "node-metrics-address",
            "127.0.0.1",
            Group.MONITORING,
            "Address on which the metrics of the service proxy (port 10249) and DNS (port 9153) are served without authentication, or none."),
    AUTHENTICATION_CONFIG(
            "authentication-config",
            "",
            Group.ACCESS,
            "File with an AuthenticationConfiguration, for JWT issuers and anonymous access."),
    AUTHORIZATION_CONFIG(
            "authorization-config",
            "",
            Group.ACCESS,
            "File with an AuthorizationConfiguration, for authorization webhooks."),
    ADMISSION_CONTROL_CONFIG_FILE(
            "admission-control-config-file",
            "",
            Group.ACCESS,
            "File with an AdmissionConfiguration, such as PodSecurity's defaults and exemptions."),
    ENABLE_ADMISSION_PLUGINS(
            "enable-admission-plugins",
            "",
            Group.ACCESS,
            "Admission plugins to enable in addition to the default ones, comma-separated."),
    DISABLE_ADMISSION_PLUGINS(
            "disable-admission-plugins", "", Group.ACCESS, "Default admission plugins to disable, comma-separated."),
    SERVICE_ACCOUNT_ISSUER(
            "service-account-issuer",
            "",
            Group.ACCESS,
            "Issuers of service account tokens, comma-separated. New tokens name the first. Default: the URL of the kubernetes Service."),
    SERVICE_ACCOUNT_JWKS_URI(
            "service-account-jwks-uri",
            "",
            Group.ACCESS,
            "Public URL of the keys that sign service account tokens. Default: ISSUER/openid/v1/jwks."),
    API_AUDIENCES(
            "api-audiences",
            "",
            Group.ACCESS,
            "Audiences of the service account tokens that the API accepts, comma-separated. Default: the issuers."),
    SCHEDULER_CONFIG("scheduler-config", "", Group.CONTROL_PLANE, "File with a KubeSchedulerConfiguration."),
    ENCRYPTION_PROVIDER_CONFIG(
            "encryption-provider-config",
            "",
            Group.CONTROL_PLANE,
            "File with an EncryptionConfiguration, for encryption at rest."),
    AUDIT_POLICY_FILE(
            "audit-policy-file", "", Group.AUDIT, "File with the audit Policy. Without it nothing is audited."),
    AUDIT_LOG_PATH("audit-log-path", "", Group.AUDIT, "File for audit events, or - for the master's log."),
    AUDIT_LOG_MODE(
            "audit-log-mode",
            "blocking",
            Group.AUDIT,
            "Whether requests wait for the audit log: batch, blocking or blocking-strict."),
    AUDIT_LOG_MAXSIZE(
            "audit-log-maxsize",
            "100",
            Group.AUDIT,
            "Size in megabytes at which the audit log is rotated. 0 disables rotation."),
    AUDIT_LOG_MAXAGE("audit-log-maxage", "366", Group.AUDIT, "Days to keep rotated audit logs. 0 keeps them forever."),
    AUDIT_LOG_MAXBACKUP(
            "audit-log-maxbackup", "100", Group.AUDIT, "Number of rotated audit logs to keep. 0 keeps all."),
    AUDIT_LOG_COMPRESS("audit-log-compress", "false", Group.AUDIT, "Compress rotated audit logs with gzip."),
    AUDIT_WEBHOOK_CONFIG_FILE("audit-webhook-config-file", "", Group.AUDIT, "Kubeconfig of the audit webhook."),
    AUDIT_WEBHOOK_BATCH_BUFFER_SIZE(
            "audit-webhook-batch-buffer-size",
            "10000",
            Group.AUDIT,
            "Maximum number of events that wait for the audit webhook."),
    AUDIT_WEBHOOK_BATCH_MAX_SIZE(
            "audit-webhook-batch-max-size", "400", Group.AUDIT, "Maximum number of audit events in a batch."),
    AUDIT_WEBHOOK_BATCH_MAX_WAIT(
            "audit-webhook-batch-max-wait", "30s", Group.AUDIT, "Longest wait before an incomplete batch is sent."),
    AUDIT_WEBHOOK_INITIAL_BACKOFF(
            "audit-webhook-initial-backoff", "10s", Group.AUDIT, "Delay before the first retry of a batch."),
    HISTORY_AGE("history-age", "168h", Group.DATABASE, "Retention period of the cluster's history."),
    HISTORY_SIZE(
            "history-size",
            "2Gi",
            Group.DATABASE,
            "Maximum size of the history. The namespaces that write most lose theirs first."),
    SESSION_IDLE("session-idle", "12h", Group.LOGIN, "Idle timeout of a console session."),
    SESSION_LIFETIME("session-lifetime", "168h", Group.LOGIN, "Maximum lifetime of a console session."),
    OIDC_ISSUER_URL(
            "oidc-issuer-url",
            "",
            Group.LOGIN,
            "HTTPS URL of the OpenID Connect provider whose ID tokens are accepted."),
    OIDC_CLIENT_ID("oidc-client-id", "", Group.LOGIN, "Client ID for which the ID tokens are issued."),
    OIDC_CLIENT_SECRET_FILE(
            "oidc-client-secret-file",
            "",
            Group.LOGIN,
            "File with the client secret, for the console's login. Without it the client is public."),
    OIDC_CA_FILE(
            "oidc-ca-file",
            "",
            Group.LOGIN,
            "File with the CA certificates of the provider. Default: Java's trust store."),
    OIDC_USERNAME_CLAIM("oidc-username-claim", "sub", Group.LOGIN, "Claim that holds the user name."),
    OIDC_USERNAME_PREFIX(
            "oidc-username-prefix",
            "",
            Group.LOGIN,
            "Prefix of user names, or - for none. Default: ISSUER#, and none for the claim email."),
    OIDC_GROUPS_CLAIM("oidc-groups-claim", "", Group.LOGIN, "Claim that holds the user's groups."),
    OIDC_GROUPS_PREFIX("oidc-groups-prefix", "", Group.LOGIN, "Prefix of group names."),
    OIDC_REQUIRED_CLAIM(
            "oidc-required-claim",
            "",
            Group.LOGIN,
            "Claims that a token must have, as comma-separated NAME=VALUE pairs."),
    OIDC_SIGNING_ALGS(
            "oidc-signing-algs",
            "RS256",
            Group.LOGIN,
            "Accepted signing algorithms, comma-separated: RS, PS or ES with 256, 384 or 512."),
    OIDC_SCOPES(
            "oidc-scopes",
            "openid,email,profile,offline_access",
            Group.LOGIN,
            "Scopes that the console requests, comma-separated."),
    OIDC_AUTH_PARAMETERS(
            "oidc-auth-parameters",
            "",
            Group.LOGIN,
            "Additional parameters of the console's authorization request, as comma-separated NAME=VALUE pairs."),
    LOG_LEVEL("log-level", "INFO", Group.GENERAL, "Log level: DEBUG, INFO, WARN or ERROR."),
    DATA_SOURCE(
            "data-source",
            "",
            Group.HOSTED,
            "JNDI name of the application server's data source for the cluster's state."),
    JOIN("join", "", Group.HOSTED, "The command that `nakhoda token` printed on a master of the cluster to join."),
    SCHEDULER_KUBECONFIG(
            "scheduler-kubeconfig", "", Group.HOSTED, "Kubeconfig for running only the scheduler in this server."),
    CONTROLLERS_KUBECONFIG(
            "controllers-kubeconfig", "", Group.HOSTED, "Kubeconfig for running only the controllers in this server.");

    /** Those that only the WAR in an application server of one's own can follow; the launcher has no flags for them. */
    public static final List<Setting> HOSTED =
            Stream.of(values()).filter(setting -> setting.group == Group.HOSTED).toList();

    /** The sections of the help text, in their order. */
    public enum Group {
        GENERAL("General"),
        CONTROL_PLANE("Control plane"),
        DATABASE("Database and history"),
        NETWORK("Networking"),
        DNS("DNS"),
        NODE("Node"),
        RUNTIME("Container runtime"),
        IMAGES("Images"),
        RESOURCES("Resource management"),
        LOGIN("Console sessions and OpenID Connect"),
        ACCESS("Authentication, authorization and admission"),
        AUDIT("Audit log"),
        MONITORING("Monitoring"),
        HOSTED("Application server");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private final Group group;
    private final String key;
    private final String defaultValue;
    private final String description;

    Setting(String key, String defaultValue, Group group, String description) {
        this.group = group;
        this.key = key;
        this.defaultValue = defaultValue;
        this.description = description;
    }

    public String key() {
        return key;
    }

    /** Empty if the default depends on the machine. */
    public String defaultValue() {
        return defaultValue;
    }

    public Group group() {
        return group;
    }

    public String description() {
        return description;
    }

    public String environmentVariable() {
        return "NAKHODA_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public String systemProperty() {
        return "nakhoda." + key;
    }
}
