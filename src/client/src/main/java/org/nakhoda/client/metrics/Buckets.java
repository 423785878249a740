package org.nakhoda.client.metrics;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Histogram bounds that equal Kubernetes', so that the series of different components and distributions can be added up. */
public final class Buckets {
    private static final Pattern BOUND = Pattern.compile("(?<=[{,]le=\")[0-9][0-9.E-]*+(?=\")");

    private Buckets() {}

    /** Multiplies step by step, as the Go client does: the rounding errors are part of the labels. */
    public static double[] exponential(double first, double factor, int count) {
        return DoubleStream.iterate(first, bound -> bound * factor).limit(count).toArray();
    }

    /** Rewrites the {@code le} labels as Go formats them. To Prometheus 2, {@code le="1.0"} is another series than {@code le="1"}.
     * Nakhoda's own metrics keep their released labels. */
    public static String withGoLabels(String metrics) {
        return BOUND.matcher(metrics)
                .replaceAll(bound -> metrics.startsWith("nakhoda_", metrics.lastIndexOf('\n', bound.start()) + 1)
                        ? bound.group()
                        : goFormat(new BigDecimal(bound.group()).stripTrailingZeros()));
    }

    private static String goFormat(BigDecimal number) {
        int exponent = number.precision() - number.scale() - 1;
        return exponent >= -4 && exponent < 6
                ? number.toPlainString()
                : number.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
