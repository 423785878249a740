package org.nakhoda.controllers.serviceaccount;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The Secrets that a pod's spec names, wherever that is: in volumes of any kind, in the environment, for pulling images. All of
 * these places have "secret" in their field's name.
 */
final class SecretsReferencedByPods {
    private SecretsReferencedByPods() {}

    /** @param spec as a tree of maps, lists and plain values */
    static Set<String> of(Object spec) {
        Set<String> names = new HashSet<>();
        collect("", spec, names);
        return names;
    }

    private static void collect(String field, Object value, Set<String> names) {
        boolean secret = field.toLowerCase(Locale.ROOT).contains("secret");
        if (value instanceof Map<?, ?> map) {
            if (secret && map.get("name") instanceof String name) {
                names.add(name);
            }
            map.forEach((key, entry) -> collect(String.valueOf(key), entry, names));
        } else if (value instanceof Collection<?> list) {
            list.forEach(entry -> collect(field, entry, names));
        } else if (secret && value instanceof String name) {
            names.add(name);
        }
    }
}
