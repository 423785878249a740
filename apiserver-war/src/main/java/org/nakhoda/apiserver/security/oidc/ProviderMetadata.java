package org.nakhoda.apiserver.security.oidc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.nimbusds.jose.jwk.JWKSet;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.nakhoda.api.status.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The provider's discovery document and signing keys. They are fetched when they are first needed, again in the background when they are
 * old, and again at once when a token fits none of the keys. While it is down, the last ones count. However many ask, and whatever they
 * show, the provider is asked once in {@link #PAUSE} at most.
 */
final class ProviderMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderMetadata.class);

    private static final Duration FRESH = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Of the API's 128 workers: anybody can show a token that makes one wait. */
    private static final int WAITERS = 32;

    record Documents(JsonNode description, JWKSet keys) {}

    private final OidcProviderClient provider;
    private final InstantSource clock;
    private final Executor executor;
    private final Semaphore waiters = new Semaphore(WAITERS);
    private final Object fetchLock = new Object();

    /** Null until the provider has answered once. */
    private volatile Documents known;

    private volatile Instant asked = Instant.EPOCH;
    private volatile boolean down;

    @GuardedBy("fetchLock")
    private CompletableFuture<Documents> last = CompletableFuture.completedFuture(null);

    ProviderMetadata(OidcProviderClient provider, InstantSource clock, Executor executor) {
        this.provider = provider;
        this.clock = clock;
        this.executor = executor;
    }

    Documents known() {
        Documents documents = known;
        if (documents == null) {
            return newest();
        }
        if (clock.instant().isAfter(asked.plus(down ? PAUSE : FRESH))) {
            var unused = fetching();
        }
        return documents;
    }

    /** @throws ApiException SERVICE_UNAVAILABLE if the provider does not answer */
    Documents newest() {
        if (!waiters.tryAcquire()) {
            throw provider.unavailable("has too many pending requests");
        }
        try {
            return fetching().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException refusal ? refusal : e;
        } finally {
            waiters.release();
        }
    }

    private CompletableFuture<Documents> fetching() {
        synchronized (fetchLock) {
            Instant now = clock.instant();
            if (last.isDone() && now.isAfter(asked.plus(PAUSE))) {
                asked = now;
                last = CompletableFuture.supplyAsync(this::fetch, executor);
            }
            return last;
        }
    }

    private Documents fetch() {
        try {
            JsonNode description = provider.description();
            Documents documents =
                    new Documents(description, keys(provider.document(provider.endpoint(description, "jwks_uri"))));
            known = documents;
            if (down) {
                LOG.info("OpenID Connect provider {} responds again", provider.issuer());
            }
            down = false;
            return documents;
        } catch (ApiException e) {
            if (!down) {
                LOG.warn("Failed to refresh the signing keys for ID tokens: {}", e.getMessage());
            }
            down = true;
            throw e;
        }
    }

    private JWKSet keys(JsonNode document) {
        try {
            return JWKSet.parse(document.toString());
        } catch (ParseException e) {
            throw provider.unavailable("publishes invalid keys: " + e.getMessage());
        }
    }
}
