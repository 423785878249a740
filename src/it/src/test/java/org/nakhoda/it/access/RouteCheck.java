package org.nakhoda.it.access;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.nakhoda.it.cluster.ApiCaller.Response;

/**
 * Sends each probe as each identity to each master. A caller that the rule allows must get the status code that the first allowed
 * caller gets at the first master, and any other caller must be denied. No response may reveal a team's objects to an outsider.
 */
final class RouteCheck {
    private static final int THREADS = 4;
    private static final int ATTEMPTS = 5;

    private final Topology topology;
    private final Callers callers;

    RouteCheck(Topology topology, Callers callers) {
        this.topology = topology;
        this.callers = callers;
    }

    List<String> violations(List<Probe> probes) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<CompletableFuture<List<String>>> results = probes.stream()
                    .map(probe -> CompletableFuture.supplyAsync(() -> violations(probe), threads))
                    .toList();
            return results.stream().flatMap(result -> result.join().stream()).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    /** What the responses to a probe depend on. Controllers and agents may change it while the identities take their turns. */
    private record State(String body, int code) {}

    private List<String> violations(Probe probe) {
        State state = state(probe);
        for (int attempt = 1; ; attempt++) {
            List<String> violations = new ArrayList<>();
            for (String master : topology.masters()) {
                for (Identity caller : Identity.values()) {
                    Response response = send(probe, state.body(), caller, master);
                    for (String problem : problems(probe, state.code(), caller, response)) {
                        violations.add(
                                "%s as %s at %s: %s, got %s".formatted(probe, caller, master, problem, response));
                    }
                }
            }
            if (violations.isEmpty() || attempt == ATTEMPTS) {
                return violations;
            }
            State after = state(probe);
            if (after.equals(state)) {
                return violations;
            }
            state = after;
        }
    }

    private State state(Probe probe) {
        String body = probe.body().get();
        Identity allowed =
                probe.rule().allows(Identity.ADMINISTRATOR, probe) ? Identity.ADMINISTRATOR : Identity.SESSION;
        return new State(
                body, send(probe, body, allowed, topology.masters().get(0)).code());
    }

    private Response send(Probe probe, String body, Identity caller, String master) {
        String sent = body;
        if (probe.target().equals("/console/api/session") && !probe.method().equals("GET")) {
            sent = probe.method().equals("POST") ? callers.login(caller) : "";
            if (caller == Identity.SESSION) {
                // logging in or out ends the session of the request
                return callers.newSession(master).send(probe.method(), probe.target(), sent);
            }
        } else if (probe.target().startsWith("/console/api/ports")) {
            sent = "{\"namespace\":\"%s\",\"resource\":\"pods\",\"name\":\"probe\",\"port\":80}"
                    .formatted(probe.team().namespace());
        }
        return probe.target().startsWith("/console/api/")
                ? callers.as(caller)
                        .at(master)
                        .withHeader(Callers.CONSOLE, "1")
                        .send(probe.method(), probe.target(), sent)
                : callers.as(caller).at(master).send(probe.method(), probe.target(), sent);
    }

    private static List<String> problems(Probe probe, int expected, Identity caller, Response response) {
        List<String> problems = new ArrayList<>();
        if (!probe.rule().allows(caller, probe)) {
            // for other callers outside the console, 401 would mean that the test's credentials do not work
            boolean unknown = caller == Identity.ANONYMOUS || probe.target().startsWith("/console/");
            if (unknown ? !response.isDenied() : response.code() != 403) {
                problems.add("must be denied");
            }
        } else if (response.isDenied() || response.code() == 500) {
            problems.add("must be allowed");
        } else if (response.code() != expected) {
            problems.add("must get " + expected + " like the other allowed callers");
        }
        for (Team team : Team.values()) {
            boolean trusted = caller == Identity.ADMINISTRATOR || (caller == Identity.NODE && team == Team.A);
            boolean marked = response.body().contains(team.marker());
            if (marked && !trusted && !caller.has("view", team)) {
                problems.add("must not see the objects of " + team.namespace());
            }
            if (!marked && probe.rule().isFiltered() && caller.has("view", team)) {
                problems.add("must see the objects of " + team.namespace());
            }
            if (response.body().contains(team.secret()) && !trusted && !caller.has("edit", team)) {
                problems.add("must not see the Secret of " + team.namespace());
            }
        }
        return problems;
    }
}
