package org.nakhoda.dist.doctor;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** Tells administrators that egress NetworkPolicies do not apply to their cluster's DNS. That is a choice, not a failure. */
final class DnsPolicyNote {
    private DnsPolicyNote() {}

    /** Empty if they apply, or if the API cannot be reached, which another check reports. */
    static Optional<String> of(Settings settings) {
        if (!settings.networkPolicies()) {
            return Optional.empty();
        }
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        Path pki = layout.pki();
        if (!Files.isReadable(settings.worker() ? pki.resolve("kubelet-client.key") : layout.adminKubeconfig())) {
            return Optional.empty();
        }
        ClientConfiguration connection = settings.worker()
                ? ClientConfiguration.byCertificate(
                        settings.apiServer(),
                        pki.resolve("ca.crt"),
                        pki.resolve("kubelet-client.crt"),
                        pki.resolve("kubelet-client.key"))
                : ClientConfiguration.byKubeconfig(layout.adminKubeconfig());
        try (KubernetesClient client = connection.open()) {
            // nodes may list namespaces, but not get one
            return client
                    .namespaces()
                    .withField("metadata.name", DnsNetworkPolicyMode.NAMESPACE)
                    .list()
                    .getItems()
                    .stream()
                    .findFirst()
                    .flatMap(DnsPolicyNote::of);
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    static Optional<String> of(Namespace system) {
        return DnsNetworkPolicyMode.of(system.getMetadata().getAnnotations()) == DnsNetworkPolicyMode.ENFORCE
                ? Optional.empty()
                : Optional.of(
                        "Egress NetworkPolicies do not apply to cluster DNS, so isolated pods can send data out in DNS queries."
                                + " Allow port 53 to kube-system's pods with the label k8s-app=kube-dns in the policies that need it, then start a master with "
                                + Setting.DNS_EGRESS_POLICY.key() + "=" + DnsNetworkPolicyMode.ENFORCE.text() + ".");
    }
}
