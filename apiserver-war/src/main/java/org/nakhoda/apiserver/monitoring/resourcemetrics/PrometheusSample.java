package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sample in Prometheus' text format: {@code name{label="value"} 1.5 1700000000000}.
 *
 * @param time empty if the line does not say it
 */
record PrometheusSample(String name, Map<String, String> labels, double value, Optional<Instant> time) {
    private static final Pattern LINE =
            Pattern.compile("([a-zA-Z_:][\\w:]*+)\\s*+(?:\\{(.*)})?\\s*([^\\s{}]++)(?:\\s++(-?\\d{1,15}))?\\s*+");

    private static final Pattern LABEL =
            Pattern.compile("([a-zA-Z_]\\w*+)\\s*+=\\s*+\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"");

    /** Empty for comments, for values that are no finite number, and for what is no sample. */
    static Optional<PrometheusSample> parse(String text) {
        Matcher line = LINE.matcher(text);
        if (text.startsWith("#") || !line.matches()) {
            return Optional.empty();
        }
        double value;
        try {
            value = Double.parseDouble(line.group(3));
        } catch (NumberFormatException e) {
            return Optional.empty(); // such as +Inf
        }
        if (!Double.isFinite(value)) {
            return Optional.empty();
        }
        Map<String, String> labels = new HashMap<>();
        if (line.group(2) != null) {
            Matcher label = LABEL.matcher(line.group(2));
            while (label.find()) {
                labels.put(label.group(1), unescaped(label.group(2)));
            }
        }
        Optional<Instant> time =
                Optional.ofNullable(line.group(4)).map(Long::parseLong).map(Instant::ofEpochMilli);
        return Optional.of(new PrometheusSample(line.group(1), labels, value, time));
    }

    private static String unescaped(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
                c = text.charAt(i) == 'n' ? '\n' : text.charAt(i);
            }
            plain.append(c);
        }
        return plain.toString();
    }

    String label(String label) {
        return labels.getOrDefault(label, "");
    }
}
