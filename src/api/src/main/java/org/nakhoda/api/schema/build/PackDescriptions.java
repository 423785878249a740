package org.nakhoda.api.schema.build;

import io.swagger.annotations.ApiModel;
import io.swagger.annotations.ApiModelProperty;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.Schema;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies the descriptions of the built-in schemas from the annotations of the official Java client's models. That client can be a
 * release behind, so a type that it has only as a beta gets the beta's descriptions, and a field that it lacks gets none.
 */
public final class PackDescriptions {
    private static final String MODELS = "io.kubernetes.client.openapi.models.";

    private PackDescriptions() {}

    /** @param arguments the file to write; it is left alone if it would not change, so that later build steps see no change */
    public static void main(String[] arguments) throws IOException {
        ObjectNode all = Json.object();
        for (String name : BuiltinSchemas.names()) {
            modelOf(name).ifPresent(model -> all.set(name, descriptions(model, BuiltinSchemas.of(name))));
        }
        Path file = Path.of(arguments[0]);
        byte[] bytes = Json.bytes(all);
        if (!Files.exists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
            Files.write(file, bytes);
        }
    }

    /** {@code io.k8s.api.core.v1.Pod} is {@code V1Pod}. A name that several groups use has a prefix, as in {@code CoreV1Event}. */
    private static Optional<Class<?>> modelOf(String definition) {
        String[] parts = definition.split("\\.", -1);
        String version = capitalized(parts[parts.length - 2]);
        for (String prefix : List.of(
                capitalized(parts[parts.length - 3]) + version, version, version + "beta2", version + "beta1")) {
            try {
                return Optional.of(Class.forName(MODELS + prefix + parts[parts.length - 1]));
            } catch (ClassNotFoundException e) {
                // the next prefix may match
            }
        }
        return Optional.empty();
    }

    private static ObjectNode descriptions(Class<?> model, Schema schema) {
        Map<String, String> byGetter = new HashMap<>();
        for (Method method : model.getDeclaredMethods()) {
            ApiModelProperty property = method.getAnnotation(ApiModelProperty.class);
            if (property != null && !property.value().isEmpty()) {
                byGetter.put(letters(method.getName()), property.value());
            }
        }
        ObjectNode descriptions = Json.object();
        ApiModel type = model.getAnnotation(ApiModel.class);
        if (type != null && !type.description().isEmpty()) {
            descriptions.put("", type.description());
        }
        for (String field : schema.properties().keySet()) {
            String description = byGetter.get("get" + letters(field));
            if (description != null) {
                descriptions.put(field, description);
            }
        }
        return descriptions;
    }

    /** Getters spell names such as {@code x-kubernetes-list-type} and {@code $ref} in several ways. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static String capitalized(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
