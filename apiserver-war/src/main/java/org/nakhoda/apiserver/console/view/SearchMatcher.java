package org.nakhoda.apiserver.console.view;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.nakhoda.api.catalogue.ResourceType;

/** How well the words of a search fit objects of one kind. Each word has to fit somehow; the lower the sum, the better. */
final class SearchMatcher {
    static final int NONE = Integer.MAX_VALUE;

    private static final int EXACT = 0;
    private static final int BEGINNING = 1;
    private static final int BEGINNING_OF_A_PART = 2;
    private static final int WITHIN = 3;
    private static final int PLACE = 4;
    private static final int PART_OF_A_TERM = 5;

    private final List<String> words;
    private final Set<String> kind = new HashSet<>();

    /** @param words in lower case */
    SearchMatcher(List<String> words, ResourceType type) {
        this.words = words;
        kind.addAll(type.shortNames());
        kind.add(type.singular());
        kind.add(type.kind().toLowerCase(Locale.ROOT));
        kind.add(type.resource().resource());
    }

    /**
     * @param terms images and addresses; asked only where the name does not fit
     * @return {@link #NONE} if a word does not fit
     */
    int of(String namespace, String name, Map<String, String> labels, Supplier<List<String>> terms) {
        String lower = name.toLowerCase(Locale.ROOT);
        int sum = 0;
        for (String word : words) {
            int fit = Math.min(ofName(word, lower), ofPlace(word, namespace, lower));
            if (fit == NONE) {
                fit = word.contains("=") ? ofLabels(word, labels) : ofTerms(word, terms.get());
            }
            if (fit == NONE) {
                return NONE;
            }
            sum += fit;
        }
        return sum;
    }

    private static int ofName(String word, String name) {
        int at = name.indexOf(word);
        if (at < 0) {
            return NONE;
        }
        if (at == 0) {
            return name.length() == word.length() ? EXACT : BEGINNING;
        }
        return Character.isLetterOrDigit(name.charAt(at - 1)) ? WITHIN : BEGINNING_OF_A_PART;
    }

    /** A kind or a namespace, alone or before a slash and a name. */
    private int ofPlace(String word, String namespace, String name) {
        int slash = word.indexOf('/');
        if (slash > 0) {
            String place = word.substring(0, slash);
            return kind.contains(place) || place.equals(namespace) ? ofName(word.substring(slash + 1), name) : NONE;
        }
        if (kind.contains(word)) {
            return words.size() > 1 ? EXACT : PLACE;
        }
        return word.equals(namespace) ? PLACE : NONE;
    }

    private static int ofLabels(String word, Map<String, String> labels) {
        int sign = word.indexOf('=');
        String key = word.substring(0, sign);
        String value = word.substring(sign + 1);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (label.getKey().equalsIgnoreCase(key)
                    && label.getValue().regionMatches(true, 0, value, 0, value.length())) {
                return label.getValue().length() == value.length() ? EXACT : WITHIN;
            }
        }
        return NONE;
    }

    private static int ofTerms(String word, List<String> terms) {
        int fit = NONE;
        for (String term : terms) {
            if (term.contains(word)) {
                fit = Math.min(fit, term.length() == word.length() ? WITHIN : PART_OF_A_TERM);
            }
        }
        return fit;
    }
}
