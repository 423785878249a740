package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Merges an administrator's files into containerd's configuration, key by key. containerd's own {@code imports} will not do: 1.x replaces
 * a plugin's whole section, so a file that adds a runtime handler would remove the sandbox image and the CNI settings.
 */
final class ContainerdDropIns {
    /** The launcher and the agent rely on these. */
    private static final List<String> RESERVED =
            List.of("/root", "/state", "/grpc/address", "/imports", "/disabled_plugins");

    private final TomlMapper toml = new TomlMapper();

    /** @throws IOException naming the file that cannot be used, and why */
    String merge(String configuration, Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("containerd-config-dir: " + directory + " is not a directory");
        }
        ObjectNode merged = (ObjectNode) toml.readTree(configuration);
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path file : entries.filter(path -> path.toString().endsWith(".toml"))
                    .sorted()
                    .toList()) {
                overlay(merged, read(file));
            }
        }
        return toml.writeValueAsString(merged);
    }

    private JsonNode read(Path file) throws IOException {
        String prefix = "containerd-config-dir: " + file;
        JsonNode content;
        try {
            content = toml.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            String line =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new IOException(prefix + " is not valid TOML" + line + ": " + e.getOriginalMessage(), e);
        }
        if (content.path("version").asInt(2) != 2
                || content.path("plugins").propertyNames().stream()
                        .anyMatch(name -> name.startsWith("io.containerd.cri."))) {
            throw new IOException(
                    prefix + " must use version 2 of the format, with the plugin \"io.containerd.grpc.v1.cri\";"
                            + " containerd 2 reads that too");
        }
        for (String pointer : RESERVED) {
            if (!content.at(pointer).isMissingNode()) {
                throw new IOException(prefix + " sets " + pointer.substring(1).replace('/', '.')
                        + ", which Nakhoda manages; remove it");
            }
        }
        return content;
    }

    private static void overlay(ObjectNode base, JsonNode changes) {
        for (Map.Entry<String, JsonNode> entry : changes.properties()) {
            if (entry.getValue().isObject() && base.get(entry.getKey()) instanceof ObjectNode table) {
                overlay(table, entry.getValue());
            } else {
                base.set(entry.getKey(), entry.getValue());
            }
        }
    }
}
