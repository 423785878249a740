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
    private final Map<Question, Answer> answers = new ConcurrentHashMap<>();

    /** Asks the cluster about somebody. Both may throw {@link KubernetesClientException}. */
    public interface Reviews {
        /** Who has the token; empty if nobody. */
        Optional<UserInfo> owner(String token);

        /** Whether somebody may get a subresource of this node. */
        boolean mayGet(UserInfo user, String subresource);
    }

    private record Question(String token, List<String> subresources) {}

    /** @param problem null if there is none */
    private record Answer(HttpResponseStatus problem, String message, Instant until) {}

    public TokenAuthorizer(Reviews reviews, InstantSource clock) {
        this.reviews = reviews;
        this.clock = clock;
    }

    /** @param authorization the request's header; null if it has none */
    void check(String authorization, AgentRoute.Endpoint endpoint) throws HttpErrorException {
        if (authorization == null
                || !authorization.startsWith(SCHEME)
                || endpoint.subresources().isEmpty()) {
            throw new HttpErrorException(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
        }
        Question question =
                new Question(authorization.substring(SCHEME.length()).strip(), endpoint.subresources());
        Instant now = clock.instant();
        Answer answer = answers.get(question);
        if (answer == null || !answer.until().isAfter(now)) {
            answer = ask(question, now);
            answers.values().removeIf(old -> !old.until().isAfter(now));
            // Invalid tokens get only half of the cache, so that they cannot displace the monitors.
            if (answers.size() < (answer.problem() == null ? MOST_REMEMBERED : MOST_REMEMBERED / 2)) {
                answers.put(question, answer);
            }
        }
        if (answer.problem() != null) {
            throw new HttpErrorException(answer.problem(), answer.message());
        }
    }

    private Answer ask(Question question, Instant now) throws HttpErrorException {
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

    private Answer review(Question question, Instant now) {
        Optional<UserInfo> user = reviews.owner(question.token());
        if (user.isEmpty()) {
            return new Answer(HttpResponseStatus.UNAUTHORIZED, "Unauthorized", now.plus(REFUSED));
        }
        if (question.subresources().stream().noneMatch(subresource -> reviews.mayGet(user.get(), subresource))) {
            return new Answer(
                    HttpResponseStatus.FORBIDDEN,
                    "Forbidden (user=" + user.get().getUsername() + ", verb=get, resource=nodes, subresource(s)=["
                            + String.join(" ", question.subresources()) + "])",
                    now.plus(REFUSED));
        }
        return new Answer(null, "", now.plus(ALLOWED));
    }
}
