package org.nakhoda.node.stats;

import java.util.Locale;
import org.nakhoda.node.activity.DurationHistogram;

/** Metrics in the text format of Prometheus. A family of which there is nothing to tell is left out. */
final class PrometheusText {
    /** Whole numbers up to here are exact in a {@code double}. */
    private static final double EXACT = 1L << 53;

    private final StringBuilder text = new StringBuilder();

    enum Type {
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    /** Its samples have to be written before the next family begins. */
    final class Family {
        private final String name;
        private final Type type;
        private final String help;
        private boolean begun;

        private Family(String name, Type type, String help) {
            this.name = name;
            this.type = type;
            this.help = help;
        }

        Family sample(MetricLabels labels, long value) {
            return sample("", labels, value);
        }

        /** @param suffix of the name, as histograms have */
        Family sample(String suffix, MetricLabels labels, long value) {
            begin(suffix, labels).append(value).append('\n');
            return this;
        }

        Family sample(MetricLabels labels, double value) {
            return sample("", labels, value);
        }

        Family sample(String suffix, MetricLabels labels, double value) {
            if (value == Math.rint(value) && Math.abs(value) < EXACT) {
                return sample(suffix, labels, (long) value);
            }
            begin(suffix, labels).append(value).append('\n');
            return this;
        }

        /** Of a histogram. */
        void samples(MetricLabels labels, DurationHistogram times) {
            for (int i = 0; i < times.bounds().size(); i++) {
                String bound = times.bounds().get(i).toString().replaceFirst("\\.0$", "");
                sample("_bucket", labels.with("le", bound), times.within().get(i));
            }
            sample("_bucket", labels.with("le", "+Inf"), times.count())
                    .sample("_sum", labels, times.seconds())
                    .sample("_count", labels, times.count());
        }

        private StringBuilder begin(String suffix, MetricLabels labels) {
            if (!begun) {
                begun = true;
                text.append("# HELP ").append(name).append(' ').append(help).append('\n');
                text.append("# TYPE ").append(name).append(' ');
                text.append(type.name().toLowerCase(Locale.ROOT)).append('\n');
            }
            text.append(name).append(suffix);
            if (!labels.text().isEmpty()) {
                text.append('{').append(labels.text()).append('}');
            }
            return text.append(' ');
        }
    }

    Family family(String name, Type type, String help) {
        return new Family(name, type, help);
    }

    Family counter(String name, String help) {
        return family(name, Type.COUNTER, help);
    }

    Family histogram(String name, String help) {
        return family(name, Type.HISTOGRAM, help);
    }

    Family gauge(String name, String help) {
        return family(name, Type.GAUGE, help);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
