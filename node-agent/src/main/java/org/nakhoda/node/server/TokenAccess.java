package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a monitor read about the node by its service account's token, as Prometheus does, if the cluster's rules allow the account to get
 * that subresource of the node. Logs, streams and checkpoints are not to be had by a token.
 */
public final class TokenAccess {
    private static final String SCHEME = "Bearer ";
    private static final Duration ALLOWED = Duration.ofMinutes(2);
    private static final Duration REFUSED = Duration.ofSeconds(10);
    private static final int MOST_REMEMBERED = 1000;

    /** Subresources by their paths. */
    private static final Map<String, String> OF_PROXY = Map.of(
            "/pods",
            "pods",
            "/pods/",
            "pods",
            "/healthz",
            "healthz",
            "/healthz/ping",
            "healthz",
            "/healthz/syncloop",
            "healthz",
            "/configz",
            "configz");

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

    private record Question(String token, String subresource) {}

    /** @param problem null if there is none */
    private record Answer(HttpResponseStatus problem, String message, Instant until) {}

    public TokenAccess(Reviews reviews, InstantSource clock) {
        this.reviews = reviews;
        this.clock = clock;
    }

    /** @param authorization the request's header; null if it has none */
    void check(String authorization, String path) throws HttpProblem {
        Optional<String> subresource = subresource(path);
        if (authorization == null || !authorization.startsWith(SCHEME) || subresource.isEmpty()) {
            throw new HttpProblem(HttpResponseStatus.UNAUTHORIZED, "Unauthorized");
        }
        Question question =
                new Question(authorization.substring(SCHEME.length()).strip(), subresource.get());
        Instant now = clock.instant();
        Answer answer = answers.get(question);
        if (answer == null || !answer.until().isAfter(now)) {
            answer = ask(question, now);
            answers.values().removeIf(old -> !old.until().isAfter(now));
            if (answers.size() < MOST_REMEMBERED) {
                answers.put(question, answer);
            }
        }
        if (answer.problem() != null) {
            throw new HttpProblem(answer.problem(), answer.message());
        }
    }

    private Answer ask(Question question, Instant now) throws HttpProblem {
        try {
            return review(question, now);
        } catch (KubernetesClientException e) {
            throw new HttpProblem(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "the API server cannot be asked about the token: " + e.getMessage());
        }
    }

    private Answer review(Question question, Instant now) {
        Optional<UserInfo> user = reviews.owner(question.token());
        if (user.isEmpty()) {
            return new Answer(HttpResponseStatus.UNAUTHORIZED, "Unauthorized", now.plus(REFUSED));
        }
        // these were a part of nodes/proxy before they had names, and charts still ask for that
        boolean ofProxy = OF_PROXY.containsValue(question.subresource());
        if (!reviews.mayGet(user.get(), question.subresource()) && !(ofProxy && reviews.mayGet(user.get(), "proxy"))) {
            return new Answer(
                    HttpResponseStatus.FORBIDDEN,
                    "Forbidden (user=" + user.get().getUsername() + ", verb=get, resource=nodes, subresource(s)=["
                            + question.subresource() + "])",
                    now.plus(REFUSED));
        }
        return new Answer(null, "", now.plus(ALLOWED));
    }

    private static Optional<String> subresource(String path) {
        if (path.equals("/metrics") || path.startsWith("/metrics/")) {
            return Optional.of("metrics");
        }
        return path.startsWith("/stats/") ? Optional.of("stats") : Optional.ofNullable(OF_PROXY.get(path));
    }
}
