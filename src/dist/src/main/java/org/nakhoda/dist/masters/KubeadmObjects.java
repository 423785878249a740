package org.nakhoda.dist.masters;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code kubeadm join} reads from a cluster, and the permissions to read it. */
final class KubeadmObjects {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String PUBLIC = "kube-public";
    private static final String SYSTEM = "kube-system";

    private KubeadmObjects() {}

    /** @param gitVersion of the API server */
    static List<JsonNode> of(Settings settings, String caPem, String gitVersion) {
        List<JsonNode> objects = new ArrayList<>();
        objects.add(configMap(PUBLIC, "cluster-info", "kubeconfig", kubeconfig(settings, caPem)));
        objects.addAll(readable(PUBLIC, List.of("cluster-info"), Map.of("system:anonymous", "User")));
        objects.add(configMap(
                SYSTEM, "kubeadm-config", "ClusterConfiguration", clusterConfiguration(settings, gitVersion)));
        objects.add(configMap(SYSTEM, "kubelet-config", "kubelet", kubeletConfiguration(settings)));
        objects.addAll(readable(
                SYSTEM,
                List.of("kubeadm-config", "kubelet-config", "kube-proxy"),
                Map.of("system:nodes", "Group", "system:bootstrappers:nakhoda:workers", "Group")));
        return objects;
    }

    /** The path to which an object is posted. */
    static String collection(JsonNode object) {
        String apiVersion = object.path("apiVersion").asString("");
        return (apiVersion.equals("v1") ? "/api/" : "/apis/") + apiVersion + "/namespaces/"
                + object.path("metadata").path("namespace").asString("") + "/"
                + object.path("kind").asString("").toLowerCase(Locale.ROOT) + "s";
    }

    private static String kubeconfig(Settings settings, String caPem) {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: ""
                  cluster:
                    server: %s
                    certificate-authority-data: %s
                """.formatted(settings.apiServerForOthers(), Base64.getEncoder().encodeToString(caPem.getBytes(UTF_8)));
    }

    private static String clusterConfiguration(Settings settings, String gitVersion) {
        return """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: %s
                networking:
                  dnsDomain: %s
                  podSubnet: %s
                  serviceSubnet: %s
                """.formatted(
                        gitVersion.replaceFirst("\\+.*", ""),
                        settings.clusterDomain(),
                        SettingsFile.value(Setting.CLUSTER_CIDR, settings),
                        SettingsFile.value(Setting.SERVICE_CIDR, settings));
    }

    /** The API server trusts only serving certificates that the cluster has signed, so the kubelet has to request one. */
    private static String kubeletConfiguration(Settings settings) {
        return """
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                authentication:
                  anonymous: {enabled: false}
                  webhook: {enabled: true}
                  x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}
                authorization: {mode: Webhook}
                cgroupDriver: systemd
                clusterDNS: [%s]
                clusterDomain: %s
                rotateCertificates: true
                serverTLSBootstrap: true
                """.formatted(settings.dnsServiceAddress(), settings.clusterDomain());
    }

    private static ObjectNode configMap(String namespace, String name, String key, String value) {
        ObjectNode map = object("v1", "ConfigMap", namespace, name);
        map.putObject("data").put(key, value);
        return map;
    }

    /** @param subjects their kinds, by name */
    private static List<JsonNode> readable(String namespace, List<String> configMaps, Map<String, String> subjects) {
        String name = "nakhoda:kubeadm-join";
        ObjectNode role = object(RBAC + "/v1", "Role", namespace, name);
        ObjectNode rule = role.putArray("rules").addObject();
        rule.putArray("apiGroups").add("");
        rule.putArray("resources").add("configmaps");
        rule.putArray("verbs").add("get");
        configMaps.forEach(rule.putArray("resourceNames")::add);
        ObjectNode binding = object(RBAC + "/v1", "RoleBinding", namespace, name);
        binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", "Role").put("name", name);
        subjects.forEach((subject, kind) -> binding.withArrayProperty("subjects")
                .addObject()
                .put("apiGroup", RBAC)
                .put("kind", kind)
                .put("name", subject));
        return List.of(role, binding);
    }

    private static ObjectNode object(String apiVersion, String kind, String namespace, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("namespace", namespace).put("name", name);
        return object;
    }
}
