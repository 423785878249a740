package org.nakhoda.node.objects;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundleList;
import io.fabric8.kubernetes.api.model.node.v1.RuntimeClass;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.node.runtime.PodIdentity;

/**
 * Reads the objects that pods refer to from the API server. What it answered serves for a second more, so that a node full of pods which
 * share a config map does not ask for each. In a large cluster, ConfigMaps and Secrets serve for as long as the Node's TTL annotation says;
 * a service account's token serves for most of its life.
 */
public final class ApiReferencedObjects implements ReferencedObjects {
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final String TTL_ANNOTATION = "node.alpha.kubernetes.io/ttl";
    /** The characters of all ConfigMaps and Secrets that are kept for the TTL. Further ones are kept for a second. */
    private static final long MAX_CACHED_CHARS = 8 << 20;

    /** Nearly every pod mounts it, and it stays the same for as long as the node is a member: the CA cannot be rotated. */
    private static final String ROOT_CA = "kube-root-ca.crt";

    private static final Duration ROOT_CA_TTL = Duration.ofHours(1);
    private static final Duration LONGEST_USE = Duration.ofHours(24);

    private static final ObjectName API_SERVICE = new ObjectName("default", "kubernetes");

    private final KubernetesClient client;
    private final Lister<Service> services;
    private final Supplier<Map<String, Quantity>> allocatable;
    private final InstantSource clock;
    private final Supplier<Optional<Node>> node;
    private final Map<Key, CachedObject> answers = new ConcurrentHashMap<>();
    private final Map<TokenKey, Token> tokens = new ConcurrentHashMap<>();

    private record Key(Class<?> kind, String namespace, String name) {
        boolean isRootCa() {
            return kind == ConfigMap.class && name.equals(ROOT_CA);
        }
    }

    /** @param chars what counts towards {@link #MAX_CACHED_CHARS} */
    private record CachedObject(Optional<?> object, Instant expires, long chars) {}

    private record TokenKey(PodIdentity pod, String account, String audience, long seconds) {}

    /** @param renewAt from when another is asked for */
    public record Token(String text, Instant expires, Instant renewAt) {}

    public ApiReferencedObjects(
            KubernetesClient client,
            Lister<Service> services,
            Supplier<Map<String, Quantity>> allocatable,
            Supplier<Optional<Node>> node,
            InstantSource clock) {
        this.node = node;
        this.client = client;
        this.services = services;
        this.allocatable = allocatable;
        this.clock = clock;
    }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) {
        return recent(
                new Key(ConfigMap.class, namespace, name),
                () -> SafeReferenceLookup.get(client.configMaps().inNamespace(namespace), name));
    }

    @Override
    public Optional<Secret> secret(String namespace, String name) {
        return recent(
                new Key(Secret.class, namespace, name),
                () -> SafeReferenceLookup.get(client.secrets().inNamespace(namespace), name));
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(String namespace, String name) {
        return recent(
                new Key(PersistentVolumeClaim.class, namespace, name),
                () -> SafeReferenceLookup.get(client.persistentVolumeClaims().inNamespace(namespace), name));
    }

    @Override
    public Optional<PersistentVolume> volume(String name) {
        return recent(
                new Key(PersistentVolume.class, "", name),
                () -> SafeReferenceLookup.get(client.persistentVolumes(), name));
    }

    @Override
    public Optional<ClusterTrustBundle> trustBundle(String name) {
        return recent(
                new Key(ClusterTrustBundle.class, "", name),
                () -> SafeReferenceLookup.get(client.resources(ClusterTrustBundle.class), name));
    }

    @Override
    public List<ClusterTrustBundle> trustBundles(String signer) {
        return recent(
                        new Key(ClusterTrustBundleList.class, "", signer),
                        () -> Optional.of(client.resources(ClusterTrustBundle.class)
                                .withField("spec.signerName", signer)
                                .list()
                                .getItems()))
                .orElseThrow();
    }

    /** The handler of a RuntimeClass. */
    public Optional<String> handler(String runtimeClass) {
        return recent(
                        new Key(RuntimeClass.class, "", runtimeClass),
                        () -> SafeReferenceLookup.get(client.resources(RuntimeClass.class), runtimeClass))
                .map(RuntimeClass::getHandler);
    }

    /** What a CSIDriver says. */
    public Optional<CSIDriverSpec> driver(String name) {
        return recent(
                        new Key(CSIDriver.class, "", name),
                        () -> SafeReferenceLookup.get(client.resources(CSIDriver.class), name))
                .map(CSIDriver::getSpec);
    }

    @SuppressWarnings("unchecked")
    private <T> Optional<T> recent(Key key, Supplier<Optional<T>> ask) {
        Instant now = clock.instant();
        CachedObject response = answers.get(key);
        if (response == null || response.expires.isBefore(now)) {
            answers.values().removeIf(old -> old.expires.isBefore(now));
            Optional<T> found = ask.get();
            boolean mounted = key.kind == ConfigMap.class || key.kind == Secret.class;
            Duration ttl = mounted && found.isPresent() ? ttl(key) : FRESH;
            long chars = ttl.equals(FRESH)
                    ? 0
                    : client.getKubernetesSerialization().asJson(found.get()).length();
            synchronized (answers) {
                boolean fits = chars
                                + answers.values().stream()
                                        .mapToLong(CachedObject::chars)
                                        .sum()
                        <= MAX_CACHED_CHARS;
                response = fits
                        ? new CachedObject(found, now.plus(ttl), chars)
                        : new CachedObject(found, now.plus(FRESH), 0);
                answers.put(key, response);
            }
        }
        return (Optional<T>) response.object;
    }

    private Duration ttl(Key key) {
        return node.get()
                .map(own -> own.getMetadata().getAnnotations().get(TTL_ANNOTATION))
                .filter(seconds -> seconds.matches("[1-9][0-9]{0,3}"))
                .map(seconds -> key.isRootCa() ? ROOT_CA_TTL : Duration.ofSeconds(Long.parseLong(seconds)))
                .orElse(FRESH);
    }

    /** A new or changed pod gets current objects, as with the kubelet's cache. */
    public void podChanged(String namespace) {
        Instant soon = clock.instant().plus(FRESH);
        answers.entrySet()
                .removeIf(answer -> answer.getKey().namespace.equals(namespace)
                        && !answer.getKey().isRootCa()
                        && answer.getValue().expires.isAfter(soon));
    }

    @Override
    public Collection<Service> services(String namespace) {
        List<Service> visible = new ArrayList<>(services.inNamespace(namespace));
        if (!namespace.equals(API_SERVICE.namespace())) {
            services.get(API_SERVICE).ifPresent(visible::add);
        }
        return visible;
    }

    @Override
    public Map<String, Quantity> allocatable() {
        return allocatable.get();
    }

    @Override
    public String token(PodIdentity pod, String serviceAccount, String audience, long expirationSeconds) {
        return datedToken(pod, serviceAccount, audience, expirationSeconds).text;
    }

    /** As {@link #token}, with its end. */
    public Token datedToken(PodIdentity pod, String serviceAccount, String audience, long expirationSeconds) {
        TokenKey key = new TokenKey(pod, serviceAccount, audience, expirationSeconds);
        Instant now = clock.instant();
        Token token = tokens.get(key);
        if (token == null || !now.isBefore(token.renewAt)) {
            token = request(key, now);
            tokens.put(key, token);
        }
        return token;
    }

    private Token request(TokenKey key, Instant now) {
        TokenRequest response = client.serviceAccounts()
                .inNamespace(key.pod.namespace())
                .withName(key.account)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withAudiences(key.audience.isEmpty() ? List.of() : List.of(key.audience))
                        .withExpirationSeconds(key.seconds)
                        .withNewBoundObjectRef()
                        .withApiVersion("v1")
                        .withKind("Pod")
                        .withName(key.pod.name())
                        .withUid(key.pod.uid())
                        .endBoundObjectRef()
                        .endSpec()
                        .build());
        Instant expires =
                Timestamps.parse(response.getStatus().getExpirationTimestamp()).orElse(now.plusSeconds(key.seconds));
        Duration use = Duration.between(now, expires).multipliedBy(4).dividedBy(5);
        return new Token(
                response.getStatus().getToken(), expires, now.plus(use.compareTo(LONGEST_USE) < 0 ? use : LONGEST_USE));
    }

    @Override
    public void forget(String podUid) {
        tokens.keySet().removeIf(key -> key.pod.uid().equals(podUid));
    }
}
