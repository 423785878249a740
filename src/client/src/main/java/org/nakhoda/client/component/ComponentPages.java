package org.nakhoda.client.component;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.node.ObjectNode;

/** {@code /statusz} and {@code /flagz} of a component: text for people, or JSON for a client that asks for the kind. */
public final class ComponentPages {
    private static final String GROUP = "config.k8s.io";
    private static final String VERSION = "v1beta1";

    private final String version;
    private final SortedMap<String, String> flags;
    private final InstantSource clock;
    private final Instant started;

    public record Page(String contentType, String body) {}

    public ComponentPages(Settings settings, String version, InstantSource clock) {
        this.version = version;
        this.flags = SettingsFile.redacted(settings);
        this.clock = clock;
        this.started = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** @param accept the request's header; empty if it has none */
    public Page statusz(String component, List<String> paths, String accept) {
        long uptime = Duration.between(started, clock.instant()).toSeconds();
        if (!asksFor("Statusz", accept)) {
            return text(component + " statusz\n\nStarted: " + started + "\nUp: " + uptime + " s\nJava version: "
                    + Runtime.version() + "\nBinary version: " + version + "\nPaths: " + String.join(" ", paths)
                    + "\n");
        }
        ObjectNode status = object("Statusz", component)
                .put("startTime", started.toString())
                .put("uptimeSeconds", uptime)
                .put("goVersion", "")
                .put("binaryVersion", version);
        paths.forEach(status.putArray("paths")::add);
        return json(status);
    }

    /** The flags are Nakhoda's settings. */
    public Page flagz(String component, String accept) {
        if (!asksFor("Flagz", accept)) {
            return text(flags.entrySet().stream()
                    .map(flag -> flag + "\n")
                    .collect(Collectors.joining("", component + " flagz\n\n", "")));
        }
        ObjectNode page = object("Flagz", component);
        flags.forEach(page.putObject("flags")::put);
        return json(page);
    }

    private static boolean asksFor(String kind, String accept) {
        return Stream.of(accept.replace(" ", "").split(",")).anyMatch(type -> List.of(type.split(";"))
                .containsAll(List.of("application/json", "g=" + GROUP, "v=" + VERSION, "as=" + kind)));
    }

    private static ObjectNode object(String kind, String component) {
        ObjectNode object = Json.object().put("kind", kind).put("apiVersion", GROUP + "/" + VERSION);
        object.putObject("metadata").put("name", component);
        return object;
    }

    private static Page json(ObjectNode object) {
        return new Page("application/json", object.toString());
    }

    private static Page text(String body) {
        return new Page("text/plain; charset=utf-8", body);
    }
}
