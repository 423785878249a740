package org.nakhoda.it.comparison;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Sends two servers the same requests as each of the {@link Tenants}, and compares how far each request gets. A request that is
 * rejected as invalid has passed authorization, so it differs from one that is denied.
 */
final class AccessRound {
    private static final int THREADS = 4;

    private final Server ours;
    private final Server theirs;
    private final Predicate<ComparisonRequest> chosen;
    private final Report report;

    /** A running server, or a recording of one. */
    interface Server {
        /** The status code for each of {@link Tenants#CALLERS}. */
        List<Integer> codes(ComparisonRequest question);

        default void make(Sample sample) {}

        default void remove(Sample sample) {}
    }

    /** How far a request gets, in ascending order. */
    private enum Outcome {
        DENIED,
        REJECTED,
        ACCEPTED;

        static Outcome of(int code) {
            return code == 401 || code == 403 ? DENIED : code / 100 == 2 ? ACCEPTED : REJECTED;
        }
    }

    AccessRound(Server ours, Server theirs, Predicate<ComparisonRequest> chosen, Report report) {
        this.ours = ours;
        this.theirs = theirs;
        this.chosen = chosen;
        this.report = report;
    }

    /** @param recorder is given the other server's codes for every question */
    void run(BiConsumer<ComparisonRequest, List<Integer>> recorder) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            ask(AccessRequests.listed().stream().filter(chosen).toList(), recorder, threads);
            for (Sample sample : Sample.all()) {
                List<ComparisonRequest> questions =
                        AccessRequests.of(sample).stream().filter(chosen).toList();
                List<Server> holders = sample.isStored() && !questions.isEmpty() ? List.of(ours, theirs) : List.of();
                holders.forEach(server -> server.make(sample));
                ask(questions, recorder, threads);
                holders.forEach(server -> server.remove(sample));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void ask(
            List<ComparisonRequest> questions,
            BiConsumer<ComparisonRequest, List<Integer>> recorder,
            ExecutorService threads) {
        questions.stream()
                .map(question -> CompletableFuture.runAsync(() -> ask(question, recorder), threads))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void ask(ComparisonRequest question, BiConsumer<ComparisonRequest, List<Integer>> recorder) {
        List<Integer> here = ours.codes(question);
        List<Integer> there = theirs.codes(question);
        recorder.accept(question, there);
        for (int i = 0; i < Tenants.CALLERS.size(); i++) {
            ComparisonRequest asked = ComparisonRequest.of(
                    question.kind(),
                    question.topic(),
                    question.place(),
                    "as " + Tenants.CALLERS.get(i),
                    question.method(),
                    question.uri());
            int order = Outcome.of(here.get(i)).compareTo(Outcome.of(there.get(i)));
            String place = order > 0 ? "MORE ALLOWED" : order < 0 ? "less allowed" : "server error";
            boolean fails = here.get(i) >= 500 && there.get(i) < 500;
            // the request is part of the text, so that the report lists each difference on a line of its own
            String what =
                    "here %d, there %d (%s %s)".formatted(here.get(i), there.get(i), question.place(), asked.variant());
            report.add(asked, order != 0 || fails ? List.of(new Difference(asked, place, what)) : List.of());
        }
    }
}
