package org.nakhoda.apiserver.console.view;

import java.util.Arrays;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The conditions that an object states. */
record StatusConditions(JsonNode conditions) {

    static StatusConditions in(JsonNode object) {
        return new StatusConditions(object.path("status").path("conditions"));
    }

    /** Missing if there is none of that type. */
    JsonNode get(String type) {
        for (ObjectNode condition : JsonTreeAccessors.objects(conditions)) {
            if (JsonTreeAccessors.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    boolean isTrue(String type) {
        return JsonTreeAccessors.text(get(type), "status").equals("True");
    }

    boolean isFalse(String type) {
        return JsonTreeAccessors.text(get(type), "status").equals("False");
    }

    Optional<String> firstTrue(String... types) {
        return Arrays.stream(types).filter(this::isTrue).findFirst();
    }

    /** In the words of that condition. */
    HealthStatus verdict(HealthState health, String type) {
        return HealthStatus.by(health, get(type), isTrue(type) ? type : "Not" + type);
    }
}
