package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.node.ObjectNode;

/** What is special about Endpoints. */
final class EndpointsStrategy extends ObjectStrategy {
    EndpointsStrategy() {
        super(Shape.PLAIN);
    }

    @Override
    public void setDefaults(ObjectNode endpoints) {
        for (ObjectNode subset : JsonTreeAccessors.objects(endpoints, "subsets")) {
            for (ObjectNode port : JsonTreeAccessors.objects(subset, "ports")) {
                JsonTreeAccessors.defaultText(port, "protocol", "TCP");
            }
        }
    }

    @Override
    public void validate(ObjectNode endpoints, FieldErrors errors) {
        super.validate(endpoints, errors);
        int subsets = 0;
        for (ObjectNode subset : JsonTreeAccessors.objects(endpoints, "subsets")) {
            FieldPath path = FieldPath.of("subsets").index(subsets++);
            if (JsonTreeAccessors.isEmpty(subset.path("addresses"))
                    && JsonTreeAccessors.isEmpty(subset.path("notReadyAddresses"))) {
                errors.required(path, "must specify `addresses` or `notReadyAddresses`");
            }
            for (String list : List.of("addresses", "notReadyAddresses")) {
                int index = 0;
                for (ObjectNode address : JsonTreeAccessors.objects(subset, list)) {
                    FieldPath at = path.child(list).index(index++);
                    IpFieldValidation.address(JsonTreeAccessors.text(address, "ip"), at.child("ip"), errors)
                            .filter(ip -> !IpFieldValidation.ofTheApiServer(endpoints))
                            .ifPresent(ip -> IpFieldValidation.reachable(ip, at.child("ip"), errors));
                    name(address, "hostname", NameValidation::label, at, errors);
                    name(address, "nodeName", NameValidation::subdomain, at, errors);
                }
            }
            int index = 0;
            for (ObjectNode port : JsonTreeAccessors.objects(subset, "ports")) {
                FieldPath at = path.child("ports").index(index++);
                String name = JsonTreeAccessors.text(port, "name");
                if (!name.isEmpty() && NameValidation.label(name) != null) {
                    errors.invalid(at.child("name"), name, NameValidation.label(name));
                } else if (name.isEmpty() && subset.path("ports").size() > 1) {
                    errors.required(at.child("name"), "");
                }
                ValueValidation.port(port.path("port"), at.child("port"), errors);
                name(port, "appProtocol", NameValidation::qualified, at, errors);
                ValueValidation.oneOf(port, "protocol", List.of("SCTP", "TCP", "UDP"), at, errors);
            }
        }
    }

    private static void name(
            ObjectNode holder, String field, NameValidation.Rule rule, FieldPath path, FieldErrors errors) {
        String name = JsonTreeAccessors.text(holder, field);
        String fault = holder.has(field) ? rule.fault(name) : null;
        if (fault != null) {
            errors.invalid(path.child(field), name, fault);
        }
    }
}
