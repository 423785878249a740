package org.nakhoda.controllers.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Signs the kubeconfig in the ConfigMap {@code cluster-info} with every bootstrap token that allows it, so that {@code kubeadm join} can
 * tell this cluster from an impostor. The signatures are detached JWS (RFC 7515, appendix F).
 */
public final class BootstrapSigner implements Reconciler<ObjectName> {
    private static final ObjectName CLUSTER_INFO = new ObjectName("kube-public", "cluster-info");
    private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final Lister<ConfigMap> configMaps;
    private final Lister<Secret> tokens;
    private final KubernetesClient client;

    private BootstrapSigner(Lister<ConfigMap> configMaps, Lister<Secret> tokens, KubernetesClient client) {
        this.configMaps = configMaps;
        this.tokens = tokens;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<ConfigMap> configMaps = context.informers()
                .selected(
                        ConfigMap.class,
                        Map.of("metadata.namespace", CLUSTER_INFO.namespace(), "metadata.name", CLUSTER_INFO.name()));
        Informer<Secret> tokens = context.informers()
                .selected(
                        Secret.class,
                        Map.of("metadata.namespace", "kube-system", "type", "bootstrap.kubernetes.io/token"));
        return context.runner(
                        "bootstrap-signer",
                        new BootstrapSigner(configMaps, tokens, context.clientFor("bootstrap-signer")))
                .fedBy(KeySource.of(configMaps))
                .fedBy(KeySource.of(tokens, token -> Stream.of(CLUSTER_INFO)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) throws GeneralSecurityException {
        Optional<ConfigMap> present =
                configMaps.get(CLUSTER_INFO).filter(map -> map.getData().containsKey("kubeconfig"));
        if (present.isEmpty()) {
            return Result.done();
        }
        Map<String, String> data = new TreeMap<>(present.get().getData());
        data.keySet().removeIf(name -> name.startsWith(SIGNATURE_PREFIX));
        for (Secret token : tokens.all()) {
            String id = text(token, "token-id");
            String secret = text(token, "token-secret");
            if (text(token, "usage-bootstrap-signing").equals("true")
                    && id.matches("[a-z0-9]{6}")
                    && token.getMetadata().getName().equals("bootstrap-token-" + id)
                    && !secret.isEmpty()) {
                data.put(SIGNATURE_PREFIX + id, signature(data.get("kubeconfig"), id, secret));
            }
        }
        if (!data.equals(present.get().getData())) {
            client.resource(new ConfigMapBuilder(present.get()).withData(data).build())
                    .update();
        }
        return Result.done();
    }

    private static String text(Secret secret, String key) {
        return new String(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), UTF_8);
    }

    /** kubeadm computes the same string and compares, so the header must be these very bytes. */
    static String signature(String content, String tokenId, String tokenSecret) throws GeneralSecurityException {
        String header = BASE64.encodeToString(("{\"alg\":\"HS256\",\"kid\":\"" + tokenId + "\"}").getBytes(UTF_8));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(tokenSecret.getBytes(UTF_8), mac.getAlgorithm()));
        return header + ".."
                + BASE64.encodeToString(
                        mac.doFinal((header + "." + BASE64.encodeToString(content.getBytes(UTF_8))).getBytes(UTF_8)));
    }
}
