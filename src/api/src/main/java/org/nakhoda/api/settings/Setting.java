package org.nakhoda.api.settings;

import java.util.List;
import java.util.Locale;

/**
 * Every setting, once: its name, its default and what it is for. In a properties file the name stands as it is, in the
 * environment as {@code NAKHODA_API_PORT}, on the command line as {@code --api-port}, as a system property as {@code nakhoda.api-port}.
 */
public enum Setting {
    DATA_DIR("data-dir", "", "where everything is kept; /var/lib/nakhoda for root, ~/.nakhoda for others"),
    NODE_NAME("node-name", "", "this machine's node; its host name unless set"),
    NODE_ADDRESS(
            "node-address",
            "",
            "the address under which other nodes and pods reach this machine, and an IPv6 one after a comma; found"
                    + " unless set"),
    NODE_LABELS("node-labels", "", "labels of this machine's node, as KEY=VALUE, separated by commas"),
    NODE_TAINTS(
            "node-taints",
            "",
            "taints with which the node is first registered, as KEY=VALUE:EFFECT or KEY:EFFECT, separated by commas"),
    TLS_SAN("tls-san", "", "further DNS names and IP addresses for this master's API certificate, separated by commas"),
    API_ADDRESS("api-address", "0.0.0.0", "the address on which the API server listens"),
    API_PORT("api-port", "6443", "the API server's port"),
    KUBELET_PORT("kubelet-port", "10250", "the node agent's port"),
    PEER_PORT("peer-port", "", "the port on which masters talk to each other; the one after api-port unless set"),
    RAFT_PORT("raft-port", "", "the port of the masters' election; the second after api-port unless set"),
    DATABASE_PORT(
            "database-port",
            "",
            "the port of the embedded database, open to other masters only; the third after api-port unless set"),
    CLUSTER_CIDR(
            "cluster-cidr",
            "10.244.0.0/16",
            "the addresses of pods: an IPv4 network, and an IPv6 one after a comma for pods with both"),
    NODE_CIDR_MASK("node-cidr-mask", "24", "the prefix length of the part of cluster-cidr that each node gets"),
    NODE_CIDR_MASK_IPV6("node-cidr-mask-ipv6", "64", "the same for the IPv6 network of cluster-cidr"),
    SERVICE_CIDR(
            "service-cidr",
            "10.96.0.0/16",
            "the addresses of services: an IPv4 network, and an IPv6 one after a comma for dual-stack services"),
    NETWORK(
            "network",
            "nakhoda",
            "who connects pods: nakhoda, or none for a network that is installed with manifests of its own"),
    NETWORK_POLICIES("network-policies", "true", "enforce NetworkPolicies; false for a network that does it itself"),
    DNS_EGRESS_POLICY(
            "dns-egress-policy",
            "",
            "whether egress NetworkPolicies apply to cluster DNS: enforce or exempt; the cluster's last choice unless set"),
    DNS_UPSTREAMS(
            "dns-upstreams",
            "",
            "the servers for names outside the cluster, separated by commas, or the path of a resolv.conf; the host's unless set"),
    DNS_STUB_DOMAINS(
            "dns-stub-domains", "", "domains that have servers of their own, as DOMAIN=SERVER, separated by commas"),
    DNS_HOSTS("dns-hosts", "", "names that cluster DNS answers itself, as NAME=ADDRESS, separated by commas"),
    NODE_PORT_RANGE("node-port-range", "30000-32767", "the ports of NodePort services"),
    NODE_PORT_ADDRESSES(
            "node-port-addresses",
            "",
            "the networks whose addresses on this machine take node ports, or primary for node-address; all unless set"),
    LOAD_BALANCER(
            "load-balancer",
            "nodes",
            "where LoadBalancer services get their addresses: nodes, none, or networks such as 192.0.2.240/28"),
    CLUSTER_DOMAIN("cluster-domain", "cluster.local", "the DNS domain of the cluster"),
    DATABASE_URL("database-url", "", "jdbc:postgresql: URL of an external PostgreSQL 15+; embedded unless set"),
    DATABASE_USER("database-user", "", "user of the external database"),
    DATABASE_PASSWORD("database-password", "", "password of the external database"),
    CRI_SOCKET("cri-socket", "", "unix socket of a running CRI runtime; its own containerd unless set"),
    CONTAINERD_CONFIG_DIR(
            "containerd-config-dir",
            "",
            "directory with *.toml files that are merged into the configuration of its own containerd"),
    CNI_BIN_DIR(
            "cni-bin-dir",
            "/usr/lib/cni",
            "where the CNI plugins are; /usr/libexec/cni and /opt/cni/bin are also tried unless set"),
    CGROUP_ROOT(
            "cgroup-root",
            "",
            "the control group below which those of pods are; each of several nodes on one machine needs its own"),
    EVICTION_HARD(
            "eviction-hard",
            "memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%,imagefs.inodesFree<5%",
            "below what a node evicts pods, as the kubelet's flag; or none"),
    EVICTION_SOFT("eviction-soft", "", "the same for shortages that have to last, such as memory.available<500Mi"),
    EVICTION_SOFT_GRACE_PERIOD(
            "eviction-soft-grace-period", "", "how long each of them has to last, such as memory.available=1m30s"),
    EVICTION_MAX_POD_GRACE_PERIOD(
            "eviction-max-pod-grace-period",
            "0",
            "how many seconds of its own grace a pod gets that is evicted for them"),
    MAX_PODS(
            "max-pods",
            "110",
            "how many pods a node takes; more than 250 need a shorter node-cidr-mask for their addresses"),
    MAX_RESTART_BACKOFF(
            "max-restart-backoff", "5m", "how long a container that ends again and again waits at most; from 1s to 5m"),
    RESERVED("reserved", "", "what of a node pods cannot have, such as cpu=500m,memory=1Gi,ephemeral-storage=5Gi"),
    IMAGE_GC_HIGH(
            "image-gc-high",
            "85",
            "from how many percent of the images' disk on unused images are removed; 100 for never"),
    IMAGE_GC_LOW("image-gc-low", "80", "down to how many percent"),
    MANIFEST_URL("manifest-url", "", "URL of static pods for this node"),
    KUBELET_DIR(
            "kubelet-dir",
            "",
            "where drivers look for the kubelet; /var/lib/kubelet with the data-dir /var/lib/nakhoda, else node/kubelet in it"),
    POD_LOG_DIR(
            "pod-log-dir",
            "",
            "where the folders pods and containers have the containers' logs; logs in the data-dir, or /var/log for log collectors"),
    CPU_MANAGER("cpu-manager", "none", "static gives Guaranteed pods with whole CPUs processors of their own; or none"),
    CPU_MANAGER_OPTIONS(
            "cpu-manager-options",
            "",
            "some of full-pcpus-only, strict-cpu-reservation, distribute-cpus-across-numa, prefer-align-cpus-by-uncorecache"),
    RESERVED_CPUS("reserved-cpus", "", "the processors that no pod gets for itself, such as 0,2-3"),
    MEMORY_MANAGER(
            "memory-manager",
            "none",
            "static gives Guaranteed pods their memory from as few NUMA nodes as can be; or none"),
    TOPOLOGY_MANAGER(
            "topology-manager",
            "none",
            "how processors, memory and devices must lie: none, best-effort, restricted or single-numa-node"),
    TOPOLOGY_SCOPE("topology-scope", "container", "what is aligned as one: each container, or the pod"),
    SHUTDOWN_GRACE("shutdown-grace", "0s", "how long pods have to end when the machine shuts down; 4m at most"),
    SHUTDOWN_GRACE_CRITICAL("shutdown-grace-critical", "0s", "the last part of that time, which is for critical pods"),
    SYSTEM_LOGS("system-logs", "false", "let the node's /logs/ answer queries for the machine's logs"),
    SWAP_BEHAVIOR(
            "swap-behavior",
            "NoSwap",
            "NoSwap, or LimitedSwap for Burstable pods to swap by their share of the memory"),
    ALLOWED_UNSAFE_SYSCTLS(
            "allowed-unsafe-sysctls",
            "",
            "sysctls that pods may set beside the safe ones, such as net.core.somaxconn,kernel.msg*"),
    SECCOMP_DEFAULT(
            "seccomp-default", "false", "give containers that name no seccomp profile the runtime's default one"),
    REGISTRY_MIRRORS(
            "registry-mirrors",
            "",
            "what is asked before a registry, as REGISTRY=URL, separated by commas; * for all registries"),
    REGISTRY_CA_FILE("registry-ca-file", "", "file with authorities of registries and mirrors, beside the machine's"),
    REGISTRY_PROXY("registry-proxy", "", "URL of the HTTP proxy through which images are pulled"),
    REGISTRY_NO_PROXY(
            "registry-no-proxy", "", "hosts, domains and networks that are reached without it, separated by commas"),
    IMAGE_ARCHIVES("image-archives", "", "folder with archives of images, which are imported and kept"),
    IMAGE_PULLS("image-pulls", "5", "how many images a node pulls at once"),
    IMAGE_CREDENTIAL_PROVIDER_CONFIG(
            "image-credential-provider-config",
            "",
            "file or folder with a CredentialProviderConfig: programs that know the passwords of registries"),
    IMAGE_CREDENTIAL_PROVIDER_BIN_DIR("image-credential-provider-bin-dir", "", "where those programs are"),
    IMAGE_VERIFICATION(
            "image-verification",
            "NeverVerifyPreloadedImages",
            "which images on a node a pod may use without credentials; also NeverVerify, NeverVerifyAllowlistedImages, AlwaysVerify"),
    IMAGE_VERIFICATION_ALLOWLIST(
            "image-verification-allowlist",
            "",
            "the images of NeverVerifyAllowlistedImages, such as example.com/team/*"),
    MASTER_URL(
            "master-url",
            "",
            "the master whose worker this machine is, such as https://10.0.0.5:6443; a master itself unless set"),
    CONTROL_PLANE_ONLY("control-plane-only", "false", "start no node agent on this machine"),
    EMBEDDED_COMPONENTS(
            "embedded-components", "true", "run the scheduler and the controllers inside the master, not elsewhere"),
    MASTER_HEAP(
            "master-heap", "auto", "the master's maximum Java heap; auto is a 22nd of the memory, and 768m at least"),
    MASTER_JAVA_OPTIONS("master-java-options", "", "further options of the master's Java, separated by spaces"),
    SCHEDULER_CONFIG("scheduler-config", "", "file with a KubeSchedulerConfiguration: profiles, weights, extenders"),
    ENCRYPTION_PROVIDER_CONFIG(
            "encryption-provider-config", "", "file with an EncryptionConfiguration: what is encrypted at rest"),
    AUDIT_POLICY_FILE("audit-policy-file", "", "file with the audit Policy; nothing is audited unless set"),
    AUDIT_LOG_PATH("audit-log-path", "", "file that audit events are written to; - for the master's own log"),
    AUDIT_LOG_MODE("audit-log-mode", "blocking", "whether requests wait for it: batch, blocking or blocking-strict"),
    AUDIT_LOG_MAXSIZE("audit-log-maxsize", "100", "megabytes at which the audit log is rotated; 0 for never"),
    AUDIT_LOG_MAXAGE("audit-log-maxage", "366", "days for which rotated audit logs are kept; 0 for ever"),
    AUDIT_LOG_MAXBACKUP("audit-log-maxbackup", "100", "how many rotated audit logs are kept; 0 for all"),
    AUDIT_LOG_COMPRESS("audit-log-compress", "false", "compress rotated audit logs with gzip"),
    AUDIT_WEBHOOK_CONFIG_FILE("audit-webhook-config-file", "", "kubeconfig of a server that is sent audit events"),
    AUDIT_WEBHOOK_BATCH_BUFFER_SIZE(
            "audit-webhook-batch-buffer-size", "10000", "how many events may wait for the audit webhook"),
    AUDIT_WEBHOOK_BATCH_MAX_SIZE("audit-webhook-batch-max-size", "400", "how many audit events are sent at once"),
    AUDIT_WEBHOOK_BATCH_MAX_WAIT("audit-webhook-batch-max-wait", "30s", "how long an audit event waits for others"),
    AUDIT_WEBHOOK_INITIAL_BACKOFF(
            "audit-webhook-initial-backoff", "10s", "the first pause before audit events are sent again"),
    HISTORY_AGE("history-age", "168h", "how long the cluster's history is kept"),
    HISTORY_SIZE(
            "history-size",
            "2Gi",
            "how much room the history may take; the namespaces that write most lose theirs first"),
    SESSION_IDLE("session-idle", "12h", "after how long without use a session of the console ends"),
    SESSION_LIFETIME("session-lifetime", "168h", "after how long a session of the console ends even if it is used"),
    OIDC_ISSUER_URL("oidc-issuer-url", "", "https URL of the OpenID Connect provider whose ID tokens are taken"),
    OIDC_CLIENT_ID("oidc-client-id", "", "the client for which those tokens are issued"),
    OIDC_CLIENT_SECRET_FILE("oidc-client-secret-file", "", "file with that client's secret, for the console's login"),
    OIDC_CA_FILE("oidc-ca-file", "", "file with the authorities of the provider's certificate; Java's unless set"),
    OIDC_USERNAME_CLAIM("oidc-username-claim", "sub", "the claim that is the user's name"),
    OIDC_USERNAME_PREFIX(
            "oidc-username-prefix", "", "put before names, - for nothing; unless set ISSUER#, but nothing for email"),
    OIDC_GROUPS_CLAIM("oidc-groups-claim", "", "the claim that has the user's groups"),
    OIDC_GROUPS_PREFIX("oidc-groups-prefix", "", "put before the names of groups"),
    OIDC_REQUIRED_CLAIM("oidc-required-claim", "", "claims that a token must have, as NAME=VALUE, separated by commas"),
    OIDC_SIGNING_ALGS("oidc-signing-algs", "RS256", "the signatures that are taken, separated by commas"),
    OIDC_SCOPES("oidc-scopes", "openid,email,profile,offline_access", "what the console asks for, separated by commas"),
    OIDC_AUTH_PARAMETERS(
            "oidc-auth-parameters",
            "",
            "more parameters of the console's authorization request, as NAME=VALUE, separated by commas"),
    LOG_LEVEL("log-level", "INFO", "DEBUG, INFO, WARN or ERROR"),
    DATA_SOURCE("data-source", "", "JNDI name of the application server's data source that holds the state"),
    JOIN("join", "", "the line that `nakhoda token` has printed on a master of the cluster that this one joins"),
    SCHEDULER_KUBECONFIG("scheduler-kubeconfig", "", "kubeconfig with which a scheduler runs here, and no master"),
    CONTROLLERS_KUBECONFIG(
            "controllers-kubeconfig", "", "kubeconfig with which the controllers run here, and no master");

    /** Those that only the WAR in an application server of one's own can follow; the launcher has no flags for them. */
    public static final List<Setting> HOSTED = List.of(DATA_SOURCE, JOIN, SCHEDULER_KUBECONFIG, CONTROLLERS_KUBECONFIG);

    private final String key;
    private final String defaultValue;
    private final String description;

    Setting(String key, String defaultValue, String description) {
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
