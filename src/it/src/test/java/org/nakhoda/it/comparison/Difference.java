package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * How the answers to one question differ.
 *
 * @param place the field of the answer that does; empty if the whole does
 */
record Difference(ComparisonRequest question, String place, String what) {
    private static final Pattern POSITION = Pattern.compile("\\[\\d+]");
    /** What messages quote. */
    private static final Pattern TOLD = Pattern.compile("\"[^\"]*\"");

    private static final int LONG = 60;

    static List<Difference> between(ComparisonRequest question, NormalizedResponse ours, NormalizedResponse theirs) {
        if (ours.isAccepted() != theirs.isAccepted()) {
            String what =
                    "here " + verdict(ours) + ", there " + verdict(theirs) + ": " + ours.message() + theirs.message();
            return List.of(new Difference(question, "", what));
        }
        if (theirs.hasFailed() && !ours.hasFailed()) {
            return List.of(new Difference(question, "code", codes(ours, theirs)));
        }
        List<Difference> differences = new ArrayList<>();
        if (ours.code() != theirs.code()) {
            differences.add(new Difference(question, "code", codes(ours, theirs)));
        }
        TreeSet<String> places = new TreeSet<>(ours.facts().keySet());
        places.addAll(theirs.facts().keySet());
        for (String place : places) {
            String here = ours.facts().get(place);
            String there = theirs.facts().get(place);
            if (!Objects.equals(here, there)) {
                String what = "here " + value(here) + ", there " + value(there);
                String field = place.equals("warnings") && !ours.isAccepted()
                        ? "warnings of a rejection"
                        : POSITION.matcher(place).replaceAll("[]");
                differences.add(new Difference(question, field, what));
            }
        }
        return differences;
    }

    private static String codes(NormalizedResponse ours, NormalizedResponse theirs) {
        return "here " + ours.code() + ", there " + theirs.code() + ": " + theirs.message();
    }

    private static String verdict(NormalizedResponse answer) {
        return answer.isAccepted() ? "accepted" : "refused with " + answer.code();
    }

    private static String value(String text) {
        if (text == null) {
            return "nothing";
        }
        return text.length() > LONG ? text.substring(0, LONG) + "…" : text;
    }

    /** What a whole family of questions has in common, be they about one kind or many. */
    String family() {
        return place + " " + TOLD.matcher(what).replaceAll("\"…\"");
    }
}
