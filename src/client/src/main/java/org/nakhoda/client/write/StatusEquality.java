package org.nakhoda.client.write;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares statuses as they are stored: the server leaves out what is zero, false or empty. */
public final class StatusEquality {
    private StatusEquality() {}

    /** Whether there is nothing to write: a controller that wrote all the same would ask the server for nothing each time. */
    public static boolean areEqual(KubernetesClient client, Object one, Object other) {
        return Objects.equals(one, other) || plain(client, one).equals(plain(client, other));
    }

    private static Object plain(KubernetesClient client, Object status) {
        return status == null
                ? Map.of()
                : withoutEmpty(client.getKubernetesSerialization().convertValue(status, Map.class));
    }

    private static Object withoutEmpty(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> result = new HashMap<>();
            map.forEach((key, entry) -> {
                Object plain = withoutEmpty(entry);
                if (!isEmpty(plain)) {
                    result.put(key, plain);
                }
            });
            return result;
        }
        return value instanceof List<?> list
                ? list.stream().map(StatusEquality::withoutEmpty).toList()
                : value;
    }

    private static boolean isEmpty(Object value) {
        return value == null
                || value instanceof Number number && number.doubleValue() == 0
                || value instanceof Map<?, ?> map && map.isEmpty()
                || value instanceof Collection<?> list && list.isEmpty()
                || Boolean.FALSE.equals(value)
                || "".equals(value);
    }
}
