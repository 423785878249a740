package org.nakhoda.api.resource;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** How much lists may hold. What is in one that is too long is not looked at. */
final class DraLimits {
    private DraLimits() {}

    /** @return whether the list is short enough */
    static boolean holds(JsonNode list, int most, FieldPath path, FieldErrors errors) {
        if (list.size() > most) {
            errors.tooMany(path, list.size(), most);
            return false;
        }
        return true;
    }

    /** Names each element that has the same key as one before it. */
    static void unique(JsonNode list, Function<ObjectNode, String> key, FieldPath path, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (ObjectNode element : JsonTreeAccessors.objects(list)) {
            if (!seen.add(key.apply(element))) {
                errors.duplicate(path.index(index), element.stringNode(key.apply(element)));
            }
            index++;
        }
    }
}
