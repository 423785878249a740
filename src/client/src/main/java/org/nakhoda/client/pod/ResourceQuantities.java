package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.Map;
import org.nakhoda.api.quantity.ResourceList;

/** Amounts of typed objects, in the form that can be counted with. */
public final class ResourceQuantities {
    private ResourceQuantities() {}

    /** @param amounts may be null, for none */
    public static ResourceList of(Map<String, Quantity> amounts) {
        if (amounts == null || amounts.isEmpty()) {
            return ResourceList.EMPTY;
        }
        Map<String, org.nakhoda.api.quantity.Quantity> exact = new HashMap<>();
        amounts.forEach((name, amount) -> exact.put(name, of(amount)));
        return ResourceList.of(exact);
    }

    public static org.nakhoda.api.quantity.Quantity of(Quantity amount) {
        return org.nakhoda.api.quantity.Quantity.parse(amount.toString());
    }
}
