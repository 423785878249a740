package org.nakhoda.it.comparison;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Asks two peers the same, kind after kind. */
final class Round {
    /** Both servers and this program share a small machine. */
    private static final int AT_ONCE = 4;

    private final ComparedServer ours;
    private final ComparedServer theirs;
    private final Predicate<ComparisonRequest> chosen;
    private final Report report;

    Round(ComparedServer ours, ComparedServer theirs, Predicate<ComparisonRequest> chosen, Report report) {
        this.ours = ours;
        this.theirs = theirs;
        this.chosen = chosen;
        this.report = report;
    }

    /** @param agreed is told what both answer alike */
    void run(BiConsumer<ComparisonRequest, NormalizedResponse> agreed) throws Exception {
        ask(InitialStateRequests.questions(), agreed);
        for (Sample sample : Sample.all()) {
            ask(CreateRequests.of(sample), agreed);
            List<ComparisonRequest> others =
                    sample.isStored() ? chosen(ExistingObjectRequests.questions(sample)) : List.of();
            if (!others.isEmpty()) {
                ours.make(sample);
                theirs.make(sample);
                ask(others, agreed);
                ours.remove(sample);
                theirs.remove(sample);
            }
        }
    }

    private List<ComparisonRequest> chosen(List<ComparisonRequest> questions) {
        return questions.stream().filter(chosen).toList();
    }

    private void ask(List<ComparisonRequest> questions, BiConsumer<ComparisonRequest, NormalizedResponse> agreed)
            throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<Future<?>> answers = chosen(questions).stream()
                    .<Future<?>>map(question -> threads.submit(() -> ask(question, agreed)))
                    .toList();
            for (Future<?> answer : answers) {
                answer.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void ask(ComparisonRequest question, BiConsumer<ComparisonRequest, NormalizedResponse> agreed) {
        NormalizedResponse here = ours.ask(question);
        NormalizedResponse there = theirs.ask(question);
        if (report.add(question, Difference.between(question, here, there))) {
            agreed.accept(question, there);
        }
    }
}
