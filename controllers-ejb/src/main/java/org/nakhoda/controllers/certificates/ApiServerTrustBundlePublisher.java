package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.validation.SignerNames;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/** Publishes the CA of the API server's certificate as the only ClusterTrustBundle of its signer. */
public final class ApiServerTrustBundlePublisher implements Reconciler<ObjectName> {
    private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
    private static final int HASH_BYTES = 12;

    private final Lister<ClusterTrustBundle> bundles;
    private final KubernetesClient client;
    private final String authority;
    private final ObjectName name;

    private ApiServerTrustBundlePublisher(
            Lister<ClusterTrustBundle> bundles, KubernetesClient client, String authority) {
        this.bundles = bundles;
        this.client = client;
        this.authority = authority;
        this.name = ObjectName.clusterScoped(SignerNames.trustBundlePrefix(SIGNER) + hash(authority));
    }

    /** @param authority the CA's certificates in PEM */
    public static ControllerRunner<ObjectName> runner(ControllerContext context, String authority) {
        Informer<ClusterTrustBundle> bundles =
                context.informers().selected(ClusterTrustBundle.class, Map.of("spec.signerName", SIGNER));
        var publisher = new ApiServerTrustBundlePublisher(
                bundles, context.clientFor("kube-apiserver-serving-clustertrustbundle-publisher"), authority);
        return context.runner("api-server-trust-bundle", publisher)
                .fedBy(KeySource.of(bundles, bundle -> Stream.of(publisher.name)))
                // a new cluster has no bundle yet, but always this namespace
                .fedBy(KeySource.of(context.informers().of(Namespace.class), namespace -> Stream.of(publisher.name)
                        .filter(key -> namespace.getMetadata().getName().equals("kube-system"))))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<ClusterTrustBundle> present = bundles.get(name);
        if (present.isEmpty()) {
            client.resource(new ClusterTrustBundleBuilder()
                            .withNewMetadata()
                            .withName(name.name())
                            .endMetadata()
                            .withNewSpec(SIGNER, authority)
                            .build())
                    .create();
        } else if (!authority.equals(present.get().getSpec().getTrustBundle())) {
            client.resource(new ClusterTrustBundleBuilder(present.get())
                            .withNewSpec(SIGNER, authority)
                            .build())
                    .update();
        }
        bundles.stream()
                .filter(bundle -> !ObjectName.of(bundle).equals(name))
                .toList()
                .forEach(bundle -> UidPreconditionDelete.plain().of(bundle, client));
        return Result.done();
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)),
                            0,
                            HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
