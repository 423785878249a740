package org.nakhoda.apiserver.console.session;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.config.settings.LoginSettings;
import org.nakhoda.db.store.ClusterStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's sessions and tickets; every master answers for all of them. Each method may wait, and throws SERVICE_UNAVAILABLE where it
 * cannot tell or write at present: that ends no session.
 *
 * <pre>
 *   ticket --redeemed, once--> proof --begin--> session --idle, too old, its proof is no good, ended--> gone
 * </pre>
 */
public final class SessionManager {
    private static final Logger LOG = LoggerFactory.getLogger(SessionManager.class);

    public static final Duration TICKET_LIFETIME = Duration.ofMinutes(15);

    /** A use is written down when this part of the idle time has passed since the last one that was. */
    private static final int NOTES_IN_IDLE_TIME = 24;

    private final LoginSettings settings;
    private final SessionSecretStore sessions;
    private final SessionSecretStore tickets;
    private final CredentialVerifier witness;
    private final TokenRefresher renewal;
    private final InstantSource clock;
    private final Executor executor;

    /** Those whose use is being written down. */
    private final Set<String> noting = ConcurrentHashMap.newKeySet();

    /** @param executor for tasks that may wait */
    public SessionManager(
            LoginSettings settings,
            ClusterStore store,
            ApiHandler api,
            SessionCipher seal,
            CredentialVerifier witness,
            InstantSource clock,
            Executor executor) {
        this.settings = settings;
        this.sessions = new SessionSecretStore("session", store, api, seal);
        this.tickets = new SessionSecretStore("ticket", store, api, seal);
        this.witness = witness;
        this.renewal = new TokenRefresher(sessions, witness, clock);
        this.clock = clock;
        this.executor = executor;
    }

    /** @return what logs in once, within {@link #TICKET_LIFETIME}, with this proof */
    public String ticket(LoginCredential proof) {
        return tickets.put(proof, clock.instant());
    }

    /** Empty if there is no such ticket, it has been used, or it or its proof has expired. */
    public Optional<LoginCredential> redeem(String ticket) {
        return tickets.find(tickets.nameOf(ticket))
                .filter(kept -> !expired(kept) && user(kept.proof()).isPresent())
                .filter(kept -> tickets.delete(kept.name()))
                .map(StoredSession::proof);
    }

    private boolean expired(StoredSession ticket) {
        return !clock.instant().isBefore(ticket.began().plus(TICKET_LIFETIME));
    }

    /** @return the session's secret, which is kept nowhere */
    public String begin(LoginCredential proof) {
        return sessions.put(proof, clock.instant());
    }

    public String nameOf(String secret) {
        return sessions.nameOf(secret);
    }

    /** The session if it is good; asking is no use of it. */
    public Optional<Session> find(String name) {
        return current(name).flatMap(this::session);
    }

    /** The same, and its idle time begins anew. */
    public Optional<Session> use(String name) {
        Optional<StoredSession> kept = current(name);
        Optional<Session> session = kept.flatMap(this::session);
        session.ifPresent(good -> noteUse(kept.get()));
        return session;
    }

    private Optional<StoredSession> current(String name) {
        return sessions.find(name).filter(kept -> !over(kept)).flatMap(renewal::ifDue);
    }

    private Optional<Session> session(StoredSession kept) {
        return user(kept.proof()).map(user -> new Session(kept.name(), user, endOf(kept)));
    }

    private Optional<UserInfo> user(LoginCredential proof) {
        if (!clock.instant().isBefore(proof.until())) {
            return Optional.empty();
        }
        if (proof.token().isEmpty()) {
            return witness.isRevoked(proof) ? Optional.empty() : Optional.of(proof.user());
        }
        return witness.bearerOf(proof.token());
    }

    private boolean over(StoredSession session) {
        return !clock.instant().isBefore(endOf(session));
    }

    private Instant endOf(StoredSession session) {
        return Collections.min(List.of(
                session.used().plus(settings.sessionIdle()),
                session.began().plus(settings.sessionLifetime()),
                session.proof().renewable()
                        ? LoginCredential.NO_END
                        : session.proof().until()));
    }

    /** No request waits for it, and one that is lost is made up for by the next. */
    private void noteUse(StoredSession kept) {
        Instant now = clock.instant();
        if (now.isBefore(kept.used().plus(settings.sessionIdle().dividedBy(NOTES_IN_IDLE_TIME)))
                || !noting.add(kept.name())) {
            return;
        }
        executor.execute(() -> {
            try {
                sessions.replace(kept.usedAt(now));
            } catch (ApiException e) {
                LOG.debug("Failed to record the last use of session {}: {}", kept.name(), e.getMessage());
            } finally {
                noting.remove(kept.name());
            }
        });
    }

    /** @return whose it was; empty if there was none */
    public Optional<UserInfo> end(String name) {
        return sessions.find(name).filter(kept -> sessions.delete(name)).map(kept -> kept.proof()
                .user());
    }

    /** Deletes the Secrets of what is over. */
    public void sweep() {
        tickets.sweep(this::expired, clock.instant());
        sessions.sweep(this::over, clock.instant());
    }
}
