package org.nakhoda.apiserver.view;

import java.util.Arrays;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The conditions that an object states. */
record Stated(JsonNode conditions) {

    static Stated in(JsonNode object) {
        return new Stated(object.path("status").path("conditions"));
    }

    /** Missing if there is none of that type. */
    JsonNode get(String type) {
        for (ObjectNode condition : JsonTree.objects(conditions)) {
            if (JsonTree.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    boolean isTrue(String type) {
        return JsonTree.text(get(type), "status").equals("True");
    }

    boolean isFalse(String type) {
        return JsonTree.text(get(type), "status").equals("False");
    }

    Optional<String> firstTrue(String... types) {
        return Arrays.stream(types).filter(this::isTrue).findFirst();
    }

    /** In the words of that condition. */
    Verdict verdict(Health health, String type) {
        return Verdict.by(health, get(type), isTrue(type) ? type : "Not" + type);
    }
}
