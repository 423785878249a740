package org.nakhoda.it.comparison;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** All differences of a round, by kind and field, the most frequent first. */
final class Report {
    private final KnownDifferences reasons;
    private final Map<String, List<Difference>> families = new TreeMap<>();
    private final Set<ComparisonRequest> odd = new HashSet<>();
    private final Set<ComparisonRequest> explained = new HashSet<>();
    private int asked;

    Report(KnownDifferences reasons) {
        this.reasons = reasons;
    }

    /** @return whether the answers are the same */
    synchronized boolean add(ComparisonRequest question, List<Difference> differences) {
        asked++;
        for (Difference difference : differences) {
            if (reasons.explain(difference)) {
                explained.add(question);
            } else {
                odd.add(question);
                families.computeIfAbsent(difference.family(), family -> new ArrayList<>())
                        .add(difference);
            }
        }
        return differences.isEmpty();
    }

    synchronized int asked() {
        return asked;
    }

    /** One line for each family that nobody has explained: how often, the kinds, the field, what differs, and a question. */
    List<String> lines() {
        return families.values().stream()
                .sorted(Comparator.comparing((List<Difference> family) -> -family.size()))
                .map(Report::line)
                .toList();
    }

    private static String line(List<Difference> family) {
        Difference first = family.get(0);
        List<String> kinds =
                family.stream().map(one -> one.question().kind()).distinct().toList();
        return "%4d × %s: %s %s [%s of %s: %s]"
                .formatted(
                        family.size(),
                        kinds.size() < 4
                                ? String.join(", ", kinds)
                                : kinds.get(0) + " and " + (kinds.size() - 1) + " more",
                        first.place(),
                        first.what().replace('\n', ' '),
                        first.question().topic(),
                        first.question().place(),
                        first.question().variant());
    }

    void print(PrintStream out) {
        lines().forEach(out::println);
        out.println();
        reasons.print(out);
        explained.removeAll(odd);
        out.printf(
                "%,d questions, %,d answers differ; %,d more for a reason given above%n",
                asked, odd.size(), explained.size());
    }
}
