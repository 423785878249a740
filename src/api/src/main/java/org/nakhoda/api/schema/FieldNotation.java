package org.nakhoda.api.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A field as {@code definitions.json} writes it, such as {@code !+[]#io.k8s.api.core.v1.Container;list-type=map;list-map-keys=name}.
 *
 * <p>Marks come first: {@code !} for a required field, then {@code ?} if zero or empty is the same as absent, or {@code +} if the field
 * is present even when nobody has set it. The type is {@code string}, {@code boolean}, {@code int32}, {@code int64}, {@code double},
 * {@code date-time}, {@code micro-time}, {@code byte}, {@code quantity}, {@code int-or-string}, {@code any}, {@code #name} for another
 * definition, {@code []t} for a list, or <code>{}t</code> for a map. Attributes are OpenAPI's {@code default} and {@code enum}, and
 * Kubernetes' extensions without {@code x-kubernetes-}.
 */
record FieldNotation(boolean required, boolean omitsZero, boolean always, String type, Map<String, String> attributes) {
    static FieldNotation parse(String text) {
        String[] parts = text.split(";", -1);
        boolean required = parts[0].startsWith("!");
        String type = parts[0].substring(required ? 1 : 0);
        boolean omitsZero = type.startsWith("?");
        boolean always = type.startsWith("+");
        Map<String, String> attributes = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] attribute = parts[i].split("=", 2);
            attributes.put(attribute[0], attribute[1]);
        }
        return new FieldNotation(
                required, omitsZero, always, type.substring(omitsZero || always ? 1 : 0), Map.copyOf(attributes));
    }

    /** The notation of this list's or map's elements. */
    FieldNotation element() {
        return new FieldNotation(false, false, false, type.substring(2), Map.of());
    }

    List<String> listAttribute(String name) {
        String values = attributes.get(name);
        return values == null ? List.of() : List.of(values.split(",", -1));
    }
}
