package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import org.nakhoda.api.quantity.Quantity.Format;

/** Quantities in thousandths of their unit, in which autoscalers count, for memory, too. */
final class MilliValue {
    private MilliValue() {}

    static long of(Quantity quantity) {
        return org.nakhoda.api.quantity.Quantity.of(quantity.getNumericalAmount(), Format.DECIMAL_SI)
                .milliValue();
    }

    /** @throws org.nakhoda.api.quantity.InvalidQuantityException if it is none */
    static long parse(String quantity) {
        return org.nakhoda.api.quantity.Quantity.parse(quantity).milliValue();
    }

    static Quantity quantity(long milli) {
        return quantity(milli, Format.DECIMAL_SI);
    }

    /** As amounts of the resource are written: {@code 250m} of cpu, {@code 64Mi} of memory. */
    static Quantity quantity(long milli, String resource) {
        return quantity(milli, resource.equals("memory") ? Format.BINARY_SI : Format.DECIMAL_SI);
    }

    private static Quantity quantity(long milli, Format format) {
        return Quantity.parse(org.nakhoda.api.quantity.Quantity.of(BigDecimal.valueOf(milli, 3), format)
                .toString());
    }
}
