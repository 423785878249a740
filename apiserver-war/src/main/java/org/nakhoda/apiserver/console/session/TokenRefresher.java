package org.nakhoda.apiserver.console.session;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;

/**
 * Refreshes a session's ID token. A provider may take a refresh token only once, and the second time for theft: so of all requests on all
 * masters that find the token expired, the one asks the provider that has first written into the Secret that it does. The others wait for
 * what it writes there next.
 */
final class TokenRefresher {
    /** A token is renewed so long before its end, lest it expire between two looks at it. */
    private static final Duration EARLY = Duration.ofSeconds(5);

    /** Longer than a provider is waited for. After it, the master that was asking counts as lost. */
    private static final Duration TURN = Duration.ofSeconds(45);

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long PAUSE_MILLIS = 25;

    private final SessionSecretStore sessions;
    private final CredentialVerifier witness;
    private final InstantSource clock;

    TokenRefresher(SessionSecretStore sessions, CredentialVerifier witness, InstantSource clock) {
        this.sessions = sessions;
        this.witness = witness;
        this.clock = clock;
    }

    /** @return the session, with another proof if it needed one; empty if it has ended */
    Optional<StoredSession> ifDue(StoredSession found) {
        if (!found.proof().renewable()
                || clock.instant().plus(EARLY).isBefore(found.proof().until())) {
            return Optional.of(found);
        }
        long begin = System.nanoTime();
        Optional<StoredSession> kept = Optional.of(found);
        while (kept.isPresent() && kept.get().proof().equals(found.proof())) {
            Instant now = clock.instant();
            Optional<StoredSession> turn = now.isAfter(kept.get().renewing())
                    ? sessions.replace(kept.get().renewingUntil(now.plus(TURN)))
                    : Optional.empty();
            if (turn.isPresent()) {
                return renew(turn.get());
            }
            pause(begin);
            kept = sessions.newest(found.name());
        }
        return kept;
    }

    private Optional<StoredSession> renew(StoredSession turn) {
        Optional<LoginCredential> next;
        try {
            next = witness.renewed(turn.proof());
        } catch (ApiException silent) {
            write(turn, turn.proof());
            throw silent;
        }
        if (next.isEmpty()) {
            sessions.delete(turn.name());
        }
        return next.flatMap(proof -> write(turn, proof));
    }

    /** Ends the turn, whatever else has been written meanwhile; empty if the session has been ended. */
    private Optional<StoredSession> write(StoredSession turn, LoginCredential proof) {
        return sessions.replace(turn.with(proof).at(""));
    }

    private static void pause(long begin) {
        try {
            if (System.nanoTime() - begin < PATIENCE.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw ApiException.tryAgain(
                Reason.SERVICE_UNAVAILABLE,
                "the session is being refreshed at its OpenID Connect provider: try again",
                1,
                "");
    }
}
