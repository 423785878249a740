package org.nakhoda.apiserver.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.HumanDuration;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A cell of a table, at any time. Where it tells an age, it knows since when: so it is shown anew and sorted to the second
 * without its object.
 *
 * @param value what is shown; if there is an age, what stands before that
 * @param since null if the cell does not change with time
 * @param after what follows the age
 */
record TableCell(JsonNode value, Instant since, String after) {
    /** Not at a dot or a letter, so that it is no part of a name. */
    private static final Pattern AGE = Pattern.compile("(?<![\\w.])(?:\\d{1,9}[ydhms]){1,2}(?![\\w.])");

    /** Beyond the dates that columns count down to, such as the end of a certificate. */
    private static final Duration FAR = Duration.ofDays(200 * 365);

    /** Each step leaves less than the finest unit that was shown. */
    private static final int STEPS = 6;

    static TableCell fixed(JsonNode value) {
        return new TableCell(value == null || value.isMissingNode() ? NullNode.getInstance() : value, null, "");
    }

    /**
     * Columns tell ages only roughly, such as {@code 5d}, and not of what. So the column is asked again about the time that long
     * ago, and again, until it says that no time has passed.
     *
     * @param now in whole seconds
     */
    static TableCell of(Column column, ObjectNode object, Instant now) {
        TableCell present = fixed(column.cell().of(object, now));
        if (!present.value.isString()) {
            return present;
        }
        Instant since = now.plus(FAR);
        String later = text(column, object, since);
        Matcher age = AGE.matcher(later);
        if (later.equals(present.value.asString()) || !age.find()) {
            return present;
        }
        String before = later.substring(0, age.start());
        String after = later.substring(age.end());
        long seconds = seconds(age.group());
        for (int step = 0; step < STEPS && seconds > 0; step++) {
            since = since.minusSeconds(seconds);
            seconds = age.reset(text(column, object, since)).find() ? seconds(age.group()) : 0;
        }
        return new TableCell(ColumnFactories.node(before), since, after);
    }

    private static String text(Column column, ObjectNode object, Instant time) {
        return JsonTreeAccessors.scalar(fixed(column.cell().of(object, time)).value);
    }

    /** Of an age such as {@code 2d3h}; -1 if the text is none. */
    static long seconds(String text) {
        if (!AGE.matcher(text).matches()) {
            return -1;
        }
        long seconds = 0;
        long number = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= '9') {
                number = number * 10 + (c - '0');
            } else {
                seconds += number
                        * switch (c) {
                            case 'y' -> 365 * 86_400;
                            case 'd' -> 86_400;
                            case 'h' -> 3600;
                            case 'm' -> 60;
                            default -> 1;
                        };
                number = 0;
            }
        }
        return seconds;
    }

    JsonNode at(Instant now) {
        return since == null
                ? value
                : ColumnFactories.node(value.asString() + HumanDuration.of(Duration.between(since, now)) + after);
    }
}
