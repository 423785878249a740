package org.nakhoda.node.cdi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A snapshot of the CDI specifications that drivers have written. */
final class CdiSpecs {
    /** What a device changes in a container: first what all devices of its file do, then its own. */
    record Edits(JsonNode common, JsonNode own) {}

    private final List<Path> directories;
    private final Map<String, Edits> byName = new HashMap<>();
    private final List<String> unreadable = new ArrayList<>();

    /** @param directories a later one's devices take the place of an earlier one's */
    CdiSpecs(List<Path> directories) {
        this.directories = directories;
        for (Path directory : directories) {
            try (Stream<Path> files = Files.list(directory)) {
                files.filter(file -> file.toString().matches(".*\\.(json|yaml)"))
                        .sorted()
                        .forEach(this::read);
            } catch (NoSuchFileException e) {
                // no driver has written there
            } catch (IOException e) {
                unreadable.add(directory.toString());
            }
        }
    }

    private void read(Path file) {
        try {
            String text = Files.readString(file);
            JsonNode spec = file.toString().endsWith(".json") ? Json.parse(text) : Yaml.parse(text);
            for (JsonNode device : spec.path("devices")) {
                byName.put(
                        spec.path("kind").asString("") + "="
                                + device.path("name").asString(""),
                        new Edits(spec.path("containerEdits"), device.path("containerEdits")));
            }
        } catch (IOException | JacksonException | YamlException e) {
            unreadable.add(file.toString());
        }
    }

    /** @param name such as {@code example.com/gpu=0} */
    Edits of(String name) throws ResourceAllocationException {
        if (!byName.containsKey(name)) {
            throw new ResourceAllocationException("CDI device " + name + " is not defined by any spec file in "
                    + directories + (unreadable.isEmpty() ? "" : "; unreadable files: " + unreadable));
        }
        return byName.get(name);
    }
}
