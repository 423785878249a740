package org.nakhoda.node.image;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.settings.ImageSettings;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Programs on the node that know the passwords of registries, by the kubelet's protocol: a request on standard input, the answer on
 * standard output. An answer is kept for as long and as widely as it says. What they print as errors goes to the agent's log.
 */
public final class CredentialProviders {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialProviders.class);
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final List<CredentialProviderConfig> providers;
    private final Accounts accounts;
    private final InstantSource clock;
    private final Map<Key, CachedCredentials> kept = new ConcurrentHashMap<>();

    /** Both throw {@link KubernetesClientException} if the API server cannot be asked. */
    public interface Accounts {
        /** Empty if the pod has none. */
        Optional<ServiceAccount> of(Pod pod);

        String token(Pod pod, String audience);
    }

    /** @param asker empty for the node itself */
    private record Key(String provider, String asker, String scope) {}

    private record CachedCredentials(JsonNode auths, Instant until) {}

    /** @throws IOException naming every fault of their configuration */
    public CredentialProviders(ImageSettings settings, Accounts accounts, InstantSource clock) throws IOException {
        this.providers = settings.providerConfig().isEmpty()
                ? List.of()
                : CredentialProviderConfig.read(
                        settings.providerConfig().orElseThrow(),
                        settings.providerFolder().orElseThrow());
        this.accounts = accounts;
        this.clock = clock;
    }

    /** Empty unless a provider for this image wants to know it. */
    Optional<PodServiceAccount> account(Pod pod, String image) {
        if (providers.stream().noneMatch(one -> one.token().isPresent() && one.matches(image))) {
            return Optional.empty();
        }
        return accounts.of(pod)
                .map(ServiceAccount::getMetadata)
                .map(account -> new PodServiceAccount(
                        account.getNamespace(),
                        account.getName(),
                        account.getUid(),
                        account.getAnnotations() == null ? Map.of() : Map.copyOf(account.getAnnotations())));
    }

    void addTo(
            DockerKeyring keyring, Pod pod, String image, Optional<PodServiceAccount> account, Consumer<String> faults)
            throws InterruptedException {
        for (CredentialProviderConfig provider : providers) {
            boolean needsAccount = provider.token()
                    .filter(CredentialProviderConfig.Token::required)
                    .isPresent();
            if (!provider.matches(image) || (needsAccount && account.isEmpty())) {
                continue;
            }
            Optional<PodServiceAccount> told = provider.token().flatMap(token -> account);
            try {
                keyring.add(auths(provider, pod, image, told), auth -> told.map(
                                known -> new RegistryCredential(auth, Set.of(known.proof())))
                        .orElse(RegistryCredential.ofNode(auth)));
            } catch (IOException | KubernetesClientException | IllegalArgumentException e) {
                String fault = "credential provider " + provider.name() + ": " + e.getMessage();
                LOG.warn("{}: {}", image, fault);
                faults.accept(fault);
            }
        }
    }

    private JsonNode auths(
            CredentialProviderConfig provider, Pod pod, String image, Optional<PodServiceAccount> account)
            throws IOException, InterruptedException {
        String repository = ImageReferences.repository(image);
        ObjectNode request = Json.object()
                .put("apiVersion", provider.apiVersion())
                .put("kind", "CredentialProviderRequest")
                .put("image", repository);
        String asker = account.isEmpty() ? "" : introduce(provider.token().orElseThrow(), pod, account.get(), request);
        Map<String, Key> keys = Map.of(
                "Image", new Key(provider.name(), asker, repository),
                "Registry", new Key(provider.name(), asker, ImageReferences.registry(image)),
                "Global", new Key(provider.name(), asker, ""));
        Instant now = clock.instant();
        kept.values().removeIf(one -> !now.isBefore(one.until));
        Optional<CachedCredentials> known = Stream.of("Image", "Registry", "Global")
                .flatMap(type -> Stream.ofNullable(kept.get(keys.get(type))))
                .findFirst();
        if (known.isPresent()) {
            return known.get().auths;
        }
        JsonNode response = run(provider, request);
        Key key = keys.get(response.path("cacheKeyType").asString(""));
        if (key == null) {
            throw new IOException("its cacheKeyType must be one of Image, Registry, Global");
        }
        String token = request.path("serviceAccountToken").asString("");
        boolean boundToPod =
                !token.isEmpty() && response.path("auth").toString().contains(token);
        if (boundToPod && !provider.token().orElseThrow().cachedByToken()) {
            throw new IOException("it returns the pod's token as a password, so its cacheType must be Token");
        }
        Duration lasting = CredentialProviderConfig.duration(response.path("cacheDuration"))
                .orElse(provider.cacheDuration());
        kept.put(key, new CachedCredentials(response.path("auth"), now.plus(lasting)));
        return response.path("auth");
    }

    /** @return whom the answer is kept for */
    private String introduce(
            CredentialProviderConfig.Token wanted, Pod pod, PodServiceAccount account, ObjectNode request)
            throws IOException {
        for (String key : wanted.requiredAnnotations()) {
            if (!account.annotations().containsKey(key)) {
                throw new IOException("the service account " + account.name() + " lacks the annotation " + key);
            }
        }
        ObjectNode annotations = request.putObject("serviceAccountAnnotations");
        Stream.concat(wanted.requiredAnnotations().stream(), wanted.optionalAnnotations().stream())
                .filter(account.annotations()::containsKey)
                .forEach(key -> annotations.put(key, account.annotations().get(key)));
        String token = accounts.token(pod, wanted.audience());
        request.put("serviceAccountToken", token);
        return (wanted.cachedByToken() ? token : account.proof()) + annotations;
    }

    /** No message has its arguments or its output in it: they are shown to pods' owners. */
    private static JsonNode run(CredentialProviderConfig provider, JsonNode request)
            throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(provider.command()).redirectError(ProcessBuilder.Redirect.INHERIT);
        program.environment().putAll(provider.environment());
        HostCommand.Result result;
        try {
            result = HostCommand.attempt(LONGEST, request + "\n", program);
        } catch (IOException e) {
            throw new IOException("it failed to start, or timed out after one minute", e);
        }
        if (!result.ok()) {
            throw new IOException("exit code " + result.exitCode() + "; see the node's log");
        }
        try {
            JsonNode response = Json.parse(result.output());
            if (response.path("kind").asString("").equals("CredentialProviderResponse")
                    && response.path("apiVersion").asString("").equals(provider.apiVersion())) {
                return response;
            }
        } catch (JacksonException e) {
            // said below
        }
        throw new IOException("its response is not a CredentialProviderResponse of " + provider.apiVersion());
    }
}
