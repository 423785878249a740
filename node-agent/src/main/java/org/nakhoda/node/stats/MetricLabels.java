package org.nakhoda.node.stats;

/** A metric's labels as its text has them, without the braces. */
record MetricLabels(String text) {
    static final MetricLabels NONE = new MetricLabels("");

    MetricLabels with(String name, String value) {
        String label = name + "=\"" + escaped(value) + "\"";
        return new MetricLabels(text.isEmpty() ? label : text + "," + label);
    }

    private static String escaped(String value) {
        boolean plain = value.indexOf('\\') < 0 && value.indexOf('"') < 0 && value.indexOf('\n') < 0;
        return plain ? value : value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
