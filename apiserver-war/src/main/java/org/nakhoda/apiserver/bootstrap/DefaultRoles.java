package org.nakhoda.apiserver.bootstrap;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' own default roles and bindings, from {@code default-roles.txt}, which says how it is written. */
final class DefaultRoles {
    private DefaultRoles() {}

    static List<ObjectNode> all() {
        List<ObjectNode> objects = new ArrayList<>();
        DefaultRoleBuilder role = null;
        for (String line : read().lines().toList()) {
            if (line.startsWith("  ")) {
                rule(role, line.strip().split(" \\| "));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] words = line.split(" ");
                if (words[0].endsWith("Binding")) {
                    objects.add(binding(words));
                } else {
                    role = role(words);
                    objects.add(role.build());
                }
            }
        }
        return objects;
    }

    private static String read() {
        try (InputStream in = DefaultRoles.class.getResourceAsStream("default-roles.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DefaultRoleBuilder role(String... words) {
        int slash = words[1].indexOf('/');
        DefaultRoleBuilder role = slash < 0
                ? DefaultRoleBuilder.clusterRole(words[1])
                : DefaultRoleBuilder.role(words[1].substring(0, slash), words[1].substring(slash + 1));
        for (String more : List.of(words).subList(2, words.length)) {
            String name = more.substring(more.indexOf(':') + 1);
            if (more.startsWith("part:")) {
                role.partOf(name);
            } else {
                role.sumOf(name);
            }
        }
        return role;
    }

    private static void rule(DefaultRoleBuilder role, String... parts) {
        switch (parts.length) {
            case 2 -> role.allowPaths(parts[0], parts[1]);
            case 3 -> role.allow(parts[0], parts[1], parts[2]);
            default -> role.allowNamed(parts[0], parts[1], parts[3], parts[2]);
        }
    }

    private static ObjectNode binding(String... words) {
        String[] subjects = Arrays.copyOfRange(words, 3, words.length);
        int slash = words[1].indexOf('/');
        return slash < 0
                ? DefaultRoleBuilder.clusterBinding(words[1], words[2], subjects)
                : DefaultRoleBuilder.binding(
                        words[1].substring(0, slash), words[1].substring(slash + 1), words[2], subjects);
    }
}
