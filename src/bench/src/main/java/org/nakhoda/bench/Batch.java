package org.nakhoda.bench;

/**
 * So many requests that differ by their number alone.
 *
 * @param template the body; see {@link #fill}
 */
record Batch(String method, String path, int count, String template) {
    private static final int ZONES = 3;

    /** Whether they are the same creation. */
    boolean isUniform() {
        return method.equals("POST") && !(path + template).contains("$");
    }

    /** Whether they are pods that nobody waits for. */
    boolean stays() {
        return template.contains("\"stays\"");
    }

    Batch replacing(String placeholder, int value) {
        String text = Integer.toString(value);
        return new Batch(method, path.replace(placeholder, text), count, template.replace(placeholder, text));
    }

    /**
     * {@code $i} is the number and {@code $last} the one before; {@code $range} a network, {@code $node} a node's name, {@code $zone} a zone
     * and {@code $other} another namespace, each in turn.
     */
    static String fill(String text, int number, int nodes) {
        return text.replace("$i", Integer.toString(number))
                .replace("$last", Integer.toString(number - 1))
                .replace("$node", "bench-" + number % nodes)
                .replace("$range", "100." + (64 + number / 256 % 64) + "." + number % 256 + ".0/24")
                .replace("$zone", "zone-" + number % ZONES)
                .replace("$other", Stagehand.NAMESPACE + "-" + number % Stagehand.OTHER_NAMESPACES);
    }
}
