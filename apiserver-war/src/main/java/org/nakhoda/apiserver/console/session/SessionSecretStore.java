package org.nakhoda.apiserver.console.session;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps sessions, or tickets, as Secrets in kube-system. A Secret's name is a hash of what its holder has to show, and its content is
 * sealed for that name and its uid: who reads it learns nothing, and a copy, also one that is put back after the Secret was deleted,
 * is worthless. Writes take everybody's way, to the leader; they throw SERVICE_UNAVAILABLE where they cannot be done.
 */
final class SessionSecretStore {
    private static final String NAMESPACE = "kube-system";
    private static final GroupResource SECRETS = GroupResource.core("secrets");
    private static final String KIND = "nakhoda.org/console";
    private static final String USER = "nakhoda.org/user";
    private static final String ACCOUNT_NAMESPACE = "nakhoda.org/account-namespace";
    private static final Pattern ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):.+");
    private static final String SEALED = "sealed";

    /** Of one user: anybody who is authenticated may log in, and must not fill the store by it. */
    static final int MOST = 64;

    /** Of all service accounts of one namespace, because a tenant can create any number of accounts. */
    private static final int MOST_OF_A_NAMESPACE = 2 * MOST;

    /** In characters. An ID token with hundreds of groups fits. */
    private static final int LONGEST_TOKEN = 32 * 1024;

    /** An ordinary one has about 1,200 characters, but its holder can inflate it with audiences. */
    private static final int LONGEST_ACCOUNT_TOKEN = 4 * 1024;

    /** Between the two writes that make a Secret. */
    private static final Duration MAKING = Duration.ofMinutes(2);

    private final String kind;
    private final ClusterStore store;
    private final ApiHandler api;
    private final SessionCipher seal;

    SessionSecretStore(String kind, ClusterStore store, ApiHandler api, SessionCipher seal) {
        this.kind = kind;
        this.store = store;
        this.api = api;
        this.seal = seal;
    }

    String nameOf(String secret) {
        return "console-" + kind + "-" + hash(secret);
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(SessionCipher.digest(text), 0, 20);
    }

    /** @return what has to be shown to find it again */
    String put(LoginCredential proof, Instant now) {
        String user = proof.user().name();
        Matcher account = ACCOUNT.matcher(user);
        Optional<String> namespace = account.matches() ? Optional.of(hash(account.group(1))) : Optional.empty();
        requireFits(proof.token(), namespace.isPresent() ? LONGEST_ACCOUNT_TOKEN : LONGEST_TOKEN);
        makeRoom(USER, hash(user), MOST);
        namespace.ifPresent(value -> makeRoom(ACCOUNT_NAMESPACE, value, MOST_OF_A_NAMESPACE));
        String secret = seal.secret();
        String name = nameOf(secret);
        ObjectNode object = Json.object().put("type", KIND + "-" + kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        ObjectNode labels = metadata.putObject("labels").put(KIND, kind).put(USER, hash(user));
        namespace.ifPresent(value -> labels.put(ACCOUNT_NAMESPACE, value));
        metadata.putObject("annotations").put(USER, user);
        JsonNode made = send("POST", "", object).orElseThrow(() -> notWritten("its Secret could not be created"));
        StoredSession kept =
                new StoredSession(name, made.at("/metadata/uid").asString(), "", proof, now, now, Instant.EPOCH);
        return replace(kept).map(written -> secret).orElseThrow(() -> notWritten("its Secret was deleted immediately"));
    }

    private void requireFits(String token, int longest) {
        if (token.length() > longest) {
            throw ApiException.of(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "token: has " + token.length() + " characters, but a " + kind + " allows at most " + longest
                            + "; use a token with fewer audiences or claims");
        }
    }

    /** Those go that were not written for longest. */
    private void makeRoom(String label, String value, int most) {
        all().filter(secret -> value.equals(secret.labels().get(label)))
                .sorted(Comparator.comparing(StoredObject::revision).reversed())
                .skip(most - 1)
                .forEach(secret -> delete(secret.key().name()));
    }

    private Stream<StoredObject> all() {
        return store.list(SECRETS, NAMESPACE).objects().stream()
                .filter(secret -> kind.equals(secret.labels().get(KIND)));
    }

    /** What this master does not know may have been made a moment ago, through another. */
    Optional<StoredSession> find(String name) {
        return known(name).or(() -> newest(name));
    }

    Optional<StoredSession> newest(String name) {
        new ReadBarrier(store).awaitNewest();
        return known(name);
    }

    private Optional<StoredSession> known(String name) {
        return store.get(new ResourceKey(SECRETS, NAMESPACE, name)).flatMap(this::opened);
    }

    private Optional<StoredSession> opened(StoredObject secret) {
        String data = Json.parse(secret.json()).path("data").path(SEALED).asString("");
        return seal.open(
                        secret.key().name() + secret.uid(),
                        SessionCipher.text(Base64.getMimeDecoder().decode(data)))
                .map(content -> StoredSession.of(secret, content));
    }

    /** @return it at its new revision; empty if it has been changed or deleted since it was read */
    Optional<StoredSession> replace(StoredSession kept) {
        ObjectNode patch = Json.object();
        if (!kept.revision().isEmpty()) {
            patch.putObject("metadata").put("resourceVersion", kept.revision());
        }
        byte[] closed = Base64.getUrlDecoder().decode(seal.close(kept.name() + kept.uid(), kept.content()));
        patch.putObject("data").put(SEALED, Base64.getEncoder().encodeToString(closed));
        return send("PATCH", kept.name(), patch)
                .map(written -> kept.at(written.at("/metadata/resourceVersion").asString()));
    }

    /** @return true for one caller in the whole cluster */
    boolean delete(String name) {
        return send("DELETE", name, null).isPresent();
    }

    /** Deletes what is over, and what no master can open. */
    void sweep(Predicate<StoredSession> over, Instant now) {
        all().filter(secret -> opened(secret)
                        .map(over::test)
                        .orElseGet(() -> made(secret).plus(MAKING).isBefore(now)))
                .forEach(secret -> delete(secret.key().name()));
    }

    private static Instant made(StoredObject secret) {
        return Instant.parse(
                Json.parse(secret.json()).at("/metadata/creationTimestamp").asString());
    }

    /** @return empty if a race was lost */
    private Optional<JsonNode> send(String method, String name, ObjectNode body) {
        List<String> path = new ArrayList<>(List.of("api", "v1", "namespaces", NAMESPACE, "secrets"));
        if (!name.isEmpty()) {
            path.add(name);
        }
        String type = method.equals("PATCH") ? "application/merge-patch+json" : ApiResponse.JSON;
        ApiResponse response = api.handle(new ApiRequest(
                method,
                path,
                Map.of(),
                Map.of("content-type", type, "accept", ApiResponse.JSON, "user-agent", "kube-apiserver"),
                body == null ? new byte[0] : Json.bytes(body),
                Credentials.of(DefaultObjectsInitializer.API_SERVER, null),
                null));
        JsonNode answer = Json.parse(((ApiResponse.Body.Whole) response.body()).bytes());
        if (response.status() == Reason.NOT_FOUND.code() || response.status() == Reason.CONFLICT.code()) {
            return Optional.empty();
        }
        if (response.status() >= Reason.BAD_REQUEST.code()) {
            throw notWritten(answer.path("message").asString(""));
        }
        return Optional.of(answer);
    }

    private ApiException notWritten(String why) {
        return ApiException.tryAgain(Reason.SERVICE_UNAVAILABLE, "failed to store the " + kind + ": " + why, 1, "");
    }
}
