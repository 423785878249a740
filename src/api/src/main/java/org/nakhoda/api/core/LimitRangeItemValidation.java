package org.nakhoda.api.core;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;

/** The amounts of one limit: the least is no more than the default request, that no more than the default, and so on. */
final class LimitRangeItemValidation {
    static final List<String> FIELDS = List.of("max", "min", "default", "defaultRequest", "maxLimitRequestRatio");

    private final JsonNode limit;
    private final FieldPath path;
    private final FieldErrors errors;

    private LimitRangeItemValidation(JsonNode limit, FieldPath path, FieldErrors errors) {
        this.limit = limit;
        this.path = path;
        this.errors = errors;
    }

    static void validate(JsonNode limit, FieldPath path, FieldErrors errors) {
        Set<String> resources = new TreeSet<>();
        for (String field : FIELDS) {
            resources.addAll(limit.path(field).propertyNames());
        }
        LimitRangeItemValidation order = new LimitRangeItemValidation(limit, path, errors);
        boolean pod = JsonTreeAccessors.text(limit, "type").equals("Pod");
        for (String resource : resources) {
            order.atMost("min", "min", "max", resource);
            if (!pod) {
                order.atMost("defaultRequest", "min", "defaultRequest", resource);
                order.atMost("defaultRequest", "defaultRequest", "max", resource);
                order.atMost("defaultRequest", "defaultRequest", "default", resource);
                order.atMost("default", "min", "default", resource);
                order.atMost("default", "default", "max", resource);
            }
            order.ratio(resource);
        }
    }

    private Quantity amount(String field, String resource) {
        return ResourceRequirementsValidation.quantity(limit.path(field).path(resource));
    }

    private void atMost(String blamed, String smaller, String larger, String resource) {
        Quantity small = amount(smaller, resource);
        Quantity large = amount(larger, resource);
        if (small != null && large != null && small.compareTo(large) > 0) {
            errors.invalid(
                    path.child(blamed).key(resource),
                    amount(blamed, resource).toString(),
                    smaller + " value " + small + " is greater than " + larger + " value " + large);
        }
    }

    /** How much more a container may take than it asked for: once at least, and not more than the bounds allow. */
    private void ratio(String resource) {
        Quantity ratio = amount("maxLimitRequestRatio", resource);
        if (ratio == null) {
            return;
        }
        FieldPath at = path.child("maxLimitRequestRatio").key(resource);
        if (ratio.compareTo(Quantity.parse("1")) < 0) {
            errors.invalid(at, ratio.toString(), "ratio " + ratio + " is less than 1");
        }
        Quantity least = amount("min", resource);
        Quantity most = amount("max", resource);
        if (least != null && most != null && least.signum() != 0) {
            BigDecimal bounds = most.amount().divide(least.amount(), MathContext.DECIMAL64);
            if (ratio.amount().compareTo(bounds) > 0) {
                errors.invalid(at, ratio.toString(), "ratio " + ratio + " is greater than max/min = " + bounds);
            }
        }
    }
}
