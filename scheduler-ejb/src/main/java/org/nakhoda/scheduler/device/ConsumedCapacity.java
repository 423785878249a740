package org.nakhoda.scheduler.device;

import io.fabric8.kubernetes.api.model.resource.v1.CapacityRequestPolicy;
import io.fabric8.kubernetes.api.model.resource.v1.CapacityRequestPolicyRange;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCapacity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.client.pod.ResourceQuantities;

/** How much of one capacity of a shared device a request takes, by the driver's policy. */
final class ConsumedCapacity {
    private ConsumedCapacity() {}

    /**
     * @param asked null if the request does not say: it gets the policy's default, or all
     * @return the next amount that the policy allows; empty if there is none so large
     */
    static Optional<Quantity> of(DeviceCapacity capacity, Quantity asked) {
        CapacityRequestPolicy policy = capacity.getRequestPolicy();
        if (asked == null) {
            return Optional.of(ResourceQuantities.of(
                    policy == null || policy.getDefault() == null ? capacity.getValue() : policy.getDefault()));
        }
        if (policy != null && policy.getValidRange() != null) {
            return within(policy.getValidRange(), asked);
        }
        if (policy != null && !policy.getValidValues().isEmpty()) {
            return policy.getValidValues().stream()
                    .map(ResourceQuantities::of)
                    .filter(valid -> valid.compareTo(asked) >= 0)
                    .min(Quantity::compareTo);
        }
        return Optional.of(asked);
    }

    private static Optional<Quantity> within(CapacityRequestPolicyRange range, Quantity asked) {
        Quantity least = ResourceQuantities.of(range.getMin());
        BigDecimal above = asked.subtract(least).amount().max(BigDecimal.ZERO);
        BigDecimal step = range.getStep() == null
                ? BigDecimal.ZERO
                : ResourceQuantities.of(range.getStep()).amount();
        if (step.signum() > 0) {
            above = above.divide(step, 0, RoundingMode.CEILING).multiply(step);
        }
        return Optional.of(Quantity.of(least.amount().add(above), asked.format()))
                .filter(taken -> range.getMax() == null || taken.compareTo(ResourceQuantities.of(range.getMax())) <= 0);
    }
}
