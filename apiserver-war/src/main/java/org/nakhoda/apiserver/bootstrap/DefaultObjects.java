package org.nakhoda.apiserver.bootstrap;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.apiserver.security.authn.FrontProxyHeaders;
import org.nakhoda.config.settings.ClusterWideSettings;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.node.ObjectNode;

/** The default objects other than RBAC. */
final class DefaultObjects {
    static final String API_SERVICE = "kubernetes";
    static final String WORKER_SETTINGS = "nakhoda-worker-settings";
    private static final String SYSTEM = "kube-system";

    private DefaultObjects() {}

    /** @param dnsPolicy empty to leave the cluster's choice as it is */
    static List<ObjectNode> namespaces(Optional<DnsNetworkPolicyMode> dnsPolicy) {
        ObjectNode system = object("v1", "Namespace", "", SYSTEM);
        dnsPolicy.ifPresent(mode -> system.withObject("/metadata")
                .putObject("annotations")
                .put(DnsNetworkPolicyMode.ANNOTATION, mode.text()));
        return List.of(
                object("v1", "Namespace", "", "default"),
                system,
                object("v1", "Namespace", "", "kube-public"),
                object("v1", "Namespace", "", "kube-node-lease"));
    }

    static List<ObjectNode> priorityClasses() {
        return List.of(
                priorityClass(
                        "system-cluster-critical",
                        2_000_000_000,
                        "For pods that the cluster needs, but that may run on any node."),
                priorityClass(
                        "system-node-critical",
                        2_000_001_000,
                        "For pods that a node needs and that cannot move away."));
    }

    /**
     * Claims work without anybody installing anything: a volume is a directory of the node that the scheduler chose, and goes with
     * its claim.
     */
    static ObjectNode storageClass() {
        ObjectNode standard = object("storage.k8s.io/v1", "StorageClass", "", "standard")
                .put("provisioner", "nakhoda.org/node-directory")
                .put("reclaimPolicy", "Delete")
                .put("volumeBindingMode", "WaitForFirstConsumer")
                .put("allowVolumeExpansion", true);
        standard.withObject("/metadata")
                .putObject("annotations")
                .put("storageclass.kubernetes.io/is-default-class", "true");
        return standard;
    }

    private static ObjectNode priorityClass(String name, int value, String description) {
        return object("scheduling.k8s.io/v1", "PriorityClass", "", name)
                .put("value", value)
                .put("globalDefault", false)
                .put("description", description);
    }

    static List<ObjectNode> services(Settings settings) {
        ObjectNode api = object("v1", "Service", "default", API_SERVICE);
        labels(api).put("component", "apiserver").put("provider", "kubernetes");
        ObjectNode spec = serviceSpec(api, settings.kubernetesServiceAddress());
        spec.putArray("ports").add(port("https", "TCP", 443, settings.apiPort()));

        ObjectNode dns = object("v1", "Service", SYSTEM, "kube-dns");
        labels(dns)
                .put("k8s-app", "kube-dns")
                .put("kubernetes.io/cluster-service", "true")
                .put("kubernetes.io/name", "CoreDNS");
        serviceSpec(dns, settings.dnsServiceAddress())
                .putArray("ports")
                .add(port("dns", "UDP", 53, 53))
                .add(port("dns-tcp", "TCP", 53, 53));
        return List.of(api, dns);
    }

    /** See {@link KubeDnsEndpointSlice}. */
    static ObjectNode dnsEndpoints(Settings settings) {
        ObjectNode slice = object("discovery.k8s.io/v1", "EndpointSlice", SYSTEM, KubeDnsEndpointSlice.NAME)
                .put("addressType", "IPv4");
        labels(slice)
                .put("kubernetes.io/service-name", "kube-dns")
                .put(KubeDnsEndpointSlice.MANAGED_BY, KubeDnsEndpointSlice.MANAGER);
        ObjectNode endpoint = slice.putArray("endpoints").addObject();
        endpoint.putArray("addresses").add(settings.dnsServiceAddress());
        endpoint.putObject("conditions").put("ready", true);
        slice.putArray("ports")
                .add(Json.object().put("name", "dns").put("protocol", "UDP").put("port", 53))
                .add(Json.object().put("name", "dns-tcp").put("protocol", "TCP").put("port", 53));
        return slice;
    }

    /** What a machine has to know of the whole cluster to be its worker, by the names of the settings. */
    static ObjectNode workerSettings(Settings settings) {
        ObjectNode map = object("v1", "ConfigMap", SYSTEM, WORKER_SETTINGS);
        ObjectNode data = map.putObject("data");
        ClusterWideSettings.of(settings).forEach((setting, value) -> data.put(setting.key(), value));
        return map;
    }

    private static ObjectNode serviceSpec(ObjectNode service, String address) {
        ObjectNode spec = service.putObject("spec").put("type", "ClusterIP").put("clusterIP", address);
        spec.putArray("clusterIPs").add(address);
        return spec;
    }

    private static ObjectNode port(String name, String protocol, int port, int target) {
        return Json.object()
                .put("name", name)
                .put("protocol", protocol)
                .put("port", port)
                .put("targetPort", target);
    }

    /**
     * How servers that extend the API tell its callers apart: by certificates of the cluster's own authority, or by the
     * headers that a request bears when the API server, as front proxy, has passed it on.
     *
     * @param frontProxyCaPem empty if there is none; such servers then know certificates and tokens only
     */
    static ObjectNode extensionAuthentication(String caPem, String frontProxyCaPem) {
        ObjectNode map = object("v1", "ConfigMap", SYSTEM, "extension-apiserver-authentication");
        ObjectNode data = map.putObject("data").put("client-ca-file", caPem);
        if (!frontProxyCaPem.isEmpty()) {
            data.put("requestheader-client-ca-file", frontProxyCaPem)
                    .put("requestheader-allowed-names", list(FrontProxyHeaders.COMMON_NAME))
                    .put("requestheader-username-headers", list(FrontProxyHeaders.USER))
                    .put("requestheader-uid-headers", list(FrontProxyHeaders.UID))
                    .put("requestheader-group-headers", list(FrontProxyHeaders.GROUP))
                    .put("requestheader-extra-headers-prefix", list(FrontProxyHeaders.EXTRA_PREFIX));
        }
        return map;
    }

    private static String list(String only) {
        return Json.array().add(only).toString();
    }

    static ObjectNode object(String apiVersion, String kind, String namespace, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        return object;
    }

    static ObjectNode labels(ObjectNode object) {
        return object.withObject("/metadata").withObject("/labels");
    }
}
