package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Lets a monitor read about the node by its service account's token, as Prometheus does, if the cluster's rules allow the account to get
 * that subresource of the node. Logs, streams and checkpoints are not to be had by a token.
 */
public final class TokenAuthorizer {
    private static final String SCHEME = "Bearer ";
    private static final Duration ALLOWED = Duration.ofMinutes(2);
    private static final Duration REFUSED = Duration.ofSeconds(10);
    private static final int MOST_REMEMBERED = 1000;

    /** Anybody who reaches the port can cause a review, which takes a thread here and a request to the API server. */
    private static final int MAX_CONCURRENT_REVIEWS = 32;

    private final Semaphore reviewing = new Semaphore(MAX_CONCURRENT_REVIEWS);
    private final Reviews reviews;
    private final InstantSource clock;
    private final Map<ReviewKey, CachedDecision> answers = new ConcurrentHashMap<>();

    /** Asks the cluster about somebody. Both may throw {@link KubernetesClientException}. */
    public interface Reviews {
        /** Who has the token; empty if nobody. */
        Optional<UserInfo> owner(String token);

        /** Whether somebody may get a subresource of this node. */
        boolean mayGet(UserInfo user, String subresource);
    }

    private record ReviewKey(String token, List<String> subresources) {}

    /** @param problem null if there is none */
    private record CachedDecision(HttpResponseStatus problem, String message, Instant until) {}

    public TokenAuthorizer(Reviews reviews, InstantSource clock) {
        this.reviews = reviews;
        this.clock = clock;
    }

    /** @param authorization the request's header; null if it has none */
    void check(String authorization, ParsedAgentPath.Endpoint endpoint) throws HttpErrorException {
        if (authorization == null
                || !authorization.startsWith(SCHEME)
                || endpoint.subresources().isEmpty()) {
            throw new HttpErrorException(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
        }
        ReviewKey question =
                new ReviewKey(authorization.substring(SCHEME.length()).strip(), endpoint.subresources());
        Instant now = clock.instant();
        CachedDecision response = answers.get(question);
        if (response == null || !response.until().isAfter(now)) {
            response = ask(question, now);
            answers.values().removeIf(old -> !old.until().isAfter(now));
            // Invalid tokens get only half of the cache, so that they cannot displace the monitors.
            if (answers.size() < (response.problem() == null ? MOST_REMEMBERED : MOST_REMEMBERED / 2)) {
                answers.put(question, response);
            }
        }
        if (response.problem() != null) {
            throw new HttpErrorException(response.problem(), response.message());
        }
    }

    private CachedDecision ask(ReviewKey question, Instant now) throws HttpErrorException {
        if (!reviewing.tryAcquire()) {
            throw new HttpErrorException(
                    HttpResponseStatus.TOO_MANY_REQUESTS, "too many tokens are being checked; try again");
        }
        try {
            return review(question, now);
        } catch (KubernetesClientException e) {
            throw new HttpErrorException(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "the token review request to the API server failed: " + e.getMessage());
        } finally {
            reviewing.release();
        }
    }

    private CachedDecision review(ReviewKey question, Instant now) {
        Optional<UserInfo> user = reviews.owner(question.token());
        if (user.isEmpty()) {
            return new CachedDecision(HttpResponseStatus.UNAUTHORIZED, "Unauthorized", now.plus(REFUSED));
        }
        if (question.subresources().stream().noneMatch(subresource -> reviews.mayGet(user.get(), subresource))) {
            return new CachedDecision(
                    HttpResponseStatus.FORBIDDEN,
                    "Forbidden (user=" + user.get().getUsername() + ", verb=get, resource=nodes, subresource(s)=["
                            + String.join(" ", question.subresources()) + "])",
                    now.plus(REFUSED));
        }
        return new CachedDecision(null, "", now.plus(ALLOWED));
    }
}
