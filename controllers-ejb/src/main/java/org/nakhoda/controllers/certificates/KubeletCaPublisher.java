package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.certificate.KubeletCa;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Publishes the certificate of the {@link KubeletCa} in a ConfigMap, which tells agents to replace serving certificates of the cluster
 * CA. During a rolling upgrade it waits until every master trusts the new CA, so that logs and exec keep working on all of them.
 */
final class KubeletCaPublisher implements Reconciler<ObjectName> {
    private static final ObjectName NAME = new ObjectName(KubeletCa.CONFIG_MAP_NAMESPACE, KubeletCa.CONFIG_MAP);
    private static final Duration RECHECK = Duration.ofSeconds(10);

    private final Informer<ConfigMap> configMaps;
    private final KubernetesClient client;
    private final ApiServerAddresses locations;
    private final ClusterCa kubeletCa;

    KubeletCaPublisher(ControllerContext context, ClusterCa kubeletCa) {
        this.configMaps = context.informers().selected(ConfigMap.class, Map.of("metadata.name", NAME.name()));
        this.client = context.clientFor("root-ca-cert-publisher");
        this.locations = new ApiServerAddresses(context.clientFor(CsrSigningController.ACCOUNT));
        this.kubeletCa = kubeletCa;
    }

    ControllerRunner<ObjectName> runner(ControllerContext context) {
        return context.runner("kubelet-ca", this)
                .fedBy(KeySource.of(
                        context.informers().of(Namespace.class),
                        namespace -> key(namespace.getMetadata().getName())))
                .fedBy(KeySource.of(configMaps, map -> key(map.getMetadata().getNamespace())))
                .build();
    }

    private static Stream<ObjectName> key(String namespace) {
        return namespace.equals(NAME.namespace()) ? Stream.of(NAME) : Stream.empty();
    }

    /** What {@link #inUse} reads. */
    Informer<ConfigMap> configMaps() {
        return configMaps;
    }

    /** The kubelet CA, if new serving certificates come from it. Once it is published, a master that is down changes nothing. */
    Optional<ClusterCa> inUse() {
        boolean trusted = configMaps.get(NAME).isPresent()
                || locations.masters().stream()
                        .allMatch(master -> master.featureLevel() >= MasterKind.LEVEL_KUBELET_CA);
        return trusted ? Optional.of(kubeletCa) : Optional.empty();
    }

    @Override
    public Result reconcile(ObjectName key) throws GeneralSecurityException {
        if (inUse().isEmpty()) {
            return Result.after(RECHECK);
        }
        Map<String, String> wanted = Map.of(
                KubeletCa.CONFIG_MAP_KEY,
                Pem.encode(Pem.CERTIFICATE, kubeletCa.certificate().getEncoded()));
        Optional<ConfigMap> present = configMaps.get(NAME);
        if (present.isEmpty()) {
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(NAME.namespace())
                            .withName(NAME.name())
                            .addToAnnotations(
                                    "kubernetes.io/description", "The CA that signs node agents' serving certificates.")
                            .endMetadata()
                            .withData(wanted)
                            .build())
                    .create();
        } else if (!wanted.equals(present.get().getData())) {
            client.resource(new ConfigMapBuilder(present.get()).withData(wanted).build())
                    .update();
        }
        return Result.done();
    }
}
