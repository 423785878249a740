package org.nakhoda.apiserver.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.quantity.Quantity;

/**
 * Where a cell stands in its column as people expect it: amounts by size, then texts with the digits in them as numbers, then
 * what is empty.
 *
 * @param second decides among equal amounts
 */
record CellOrder(Sort sort, double amount, double second, String text) implements Comparable<CellOrder> {
    private static final Set<String> NOTHING = Set.of("", ColumnFactories.NONE, ColumnFactories.UNKNOWN, "<unset>");
    private static final Pattern FRACTION = Pattern.compile("(\\d{1,15})/(\\d{1,15})");
    private static final Pattern COUNT_AND_AGE = Pattern.compile("(\\d{1,15}) \\((\\w+) ago\\)");
    private static final Pattern QUANTITY = Pattern.compile("-?\\d{1,19}(\\.\\d{1,9})?([KMGTPE]i|[numkMGTPE])?");

    /** What a cell is taken for. */
    enum Sort {
        AMOUNT,
        TEXT,
        NOTHING
    }

    /** Of the cells of one column, which together tell whether {@code 5m} is five minutes or five thousandths. */
    static List<CellOrder> of(List<TableCell> column, Instant now) {
        boolean ages = column.stream().anyMatch(CellOrder::isSurelyAnAge);
        Map<TableCell, CellOrder> known = new HashMap<>();
        return column.stream()
                .map(cell -> known.computeIfAbsent(cell, fresh -> of(fresh, ages, now)))
                .toList();
    }

    private static boolean isSurelyAnAge(TableCell cell) {
        String text = JsonTreeAccessors.scalar(cell.value());
        return cell.since() != null
                ? text.isEmpty()
                : beginsAsNumber(text)
                        && TableCell.seconds(text) >= 0
                        && !QUANTITY.matcher(text).matches();
    }

    private static CellOrder of(TableCell cell, boolean ages, Instant now) {
        if (cell.value().isNumber()) {
            return amount(cell.value().asDouble(), 0);
        }
        if (cell.since() != null && cell.value().asString().isEmpty()) {
            return amount(Duration.between(cell.since(), now).toSeconds(), 0);
        }
        String text = JsonTreeAccessors.scalar(cell.at(now));
        if (NOTHING.contains(text)) {
            return new CellOrder(Sort.NOTHING, 0, 0, "");
        }
        CellOrder amount = beginsAsNumber(text) ? amountIn(text, ages) : null;
        return amount != null ? amount : new CellOrder(Sort.TEXT, 0, 0, text);
    }

    private static CellOrder amountIn(String text, boolean ages) {
        if (ages && TableCell.seconds(text) >= 0) {
            return amount(TableCell.seconds(text), 0);
        }
        if (QUANTITY.matcher(text).matches()) {
            return amount(Quantity.parse(text).amount().doubleValue(), 0);
        }
        Matcher fraction = FRACTION.matcher(text);
        if (fraction.matches()) {
            long all = Long.parseLong(fraction.group(2));
            return amount(all == 0 ? 1 : Double.parseDouble(fraction.group(1)) / all, all);
        }
        Matcher restarts = COUNT_AND_AGE.matcher(text);
        // of equal counts the recent one is the graver
        return restarts.matches()
                ? amount(Long.parseLong(restarts.group(1)), -TableCell.seconds(restarts.group(2)))
                : null;
    }

    private static CellOrder amount(double amount, long second) {
        return new CellOrder(Sort.AMOUNT, amount, (double) second, "");
    }

    private static CellOrder amount(long amount, long second) {
        return amount((double) amount, second);
    }

    private static boolean beginsAsNumber(String text) {
        return !text.isEmpty() && (isDigit(text.charAt(0)) || text.charAt(0) == '-');
    }

    @Override
    public int compareTo(CellOrder other) {
        if (sort != other.sort) {
            return sort.compareTo(other.sort);
        }
        if (sort == Sort.TEXT) {
            return naturally(text, other.text);
        }
        int byAmount = Double.compare(amount, other.amount);
        return byAmount != 0 ? byAmount : Double.compare(second, other.second);
    }

    /** {@code web-2} before {@code Web-10}. */
    static int naturally(String one, String other) {
        int at = 0;
        while (at < one.length() && at < other.length()) {
            char mine = one.charAt(at);
            char theirs = other.charAt(at);
            if (isDigit(mine) && isDigit(theirs)) {
                int end = digitsEnd(one, at);
                int longer = end - digitsEnd(other, at);
                if (longer != 0) {
                    return longer;
                }
                for (; at < end; at++) {
                    if (one.charAt(at) != other.charAt(at)) {
                        return one.charAt(at) - other.charAt(at);
                    }
                }
            } else if (mine != theirs && Character.toLowerCase(mine) != Character.toLowerCase(theirs)) {
                return Character.toLowerCase(mine) - Character.toLowerCase(theirs);
            } else {
                at++;
            }
        }
        return one.length() - other.length();
    }

    private static int digitsEnd(String text, int from) {
        int end = from;
        while (end < text.length() && isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
