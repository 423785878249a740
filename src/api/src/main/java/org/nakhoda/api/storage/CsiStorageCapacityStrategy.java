package org.nakhoda.api.storage;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.core.DeprecatedNodeLabels;
import org.nakhoda.api.core.ResourceRequirementsValidation;
import org.nakhoda.api.core.SelectorValidation;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.node.ObjectNode;

/** What is special about capacities: what they are about stays, how much it is changes. */
final class CsiStorageCapacityStrategy extends ObjectStrategy {
    CsiStorageCapacityStrategy() {
        super(Shape.PLAIN);
    }

    @Override
    public void validate(ObjectNode capacity, FieldErrors errors) {
        super.validate(capacity, errors);
        String storageClass = JsonTreeAccessors.text(capacity, "storageClassName");
        String fault = NameValidation.subdomain(storageClass);
        if (fault != null) {
            errors.invalid("storageClassName", storageClass, fault);
        }
        SelectorValidation.selector(capacity.path("nodeTopology"), FieldPath.of("nodeTopology"), errors);
        Quantity amount = ResourceRequirementsValidation.quantity(capacity.path("capacity"));
        if (amount != null && amount.signum() < 0) {
            errors.invalid("capacity", capacity.path("capacity"), "must be greater than or equal to 0");
        }
    }

    @Override
    public void validateUpdate(ObjectNode capacity, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(capacity, old, errors);
        // a selector of every node is another topology than none
        if (capacity.has("nodeTopology") == old.has("nodeTopology")) {
            ValueValidation.immutable(capacity, old, "nodeTopology", FieldPath.ROOT, errors);
        } else {
            errors.invalid("nodeTopology", capacity.get("nodeTopology"), "field is immutable");
        }
        ValueValidation.immutable(capacity, old, "storageClassName", FieldPath.ROOT, errors);
    }

    @Override
    public List<String> warnings(ObjectNode capacity) {
        return DeprecatedNodeLabels.ofExpressions(
                capacity.path("nodeTopology").path("matchExpressions"),
                FieldPath.of("nodeTopology").child("matchExpressions"));
    }
}
