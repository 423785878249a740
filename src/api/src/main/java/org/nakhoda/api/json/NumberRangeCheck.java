package org.nakhoda.api.json;

import java.math.BigDecimal;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ValueNode;

/**
 * Takes from clients only such decimals as Kubernetes' 64-bit ones can hold. A few characters of exponent would otherwise stand for
 * millions of digits, and cost as much in every comparison.
 */
final class NumberRangeCheck extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;

    /** The exponent of the largest double. */
    private static final int LARGEST = 308;

    /** Below the exponent of the smallest one above zero, with its digits. */
    private static final int SMALLEST = -1100;

    @Override
    public ValueNode numberNode(BigDecimal number) {
        if (number == null) {
            return nullNode();
        }
        long exponent = (long) number.precision() - number.scale() - 1;
        if (number.signum() != 0 && exponent > LARGEST) {
            throw new StreamConstraintsException(
                    "the number " + number + " is too large; the largest is about 1.8e308");
        }
        return exponent < SMALLEST ? DecimalNode.valueOf(BigDecimal.ZERO) : super.numberNode(number);
    }
}
