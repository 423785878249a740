package org.nakhoda.controllers.storagemigration;

import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows one pass of a migration in a CRD's condition {@code StorageMigrating}, and trims {@code status.storedVersions} after it. */
final class CrdMigrationStatus {
    private static final String CONDITION = "StorageMigrating";

    private final UntypedObjectClient objects;
    private final String path;
    private final JsonNode metadataAtStart;
    private final InstantSource clock;

    private CrdMigrationStatus(
            UntypedObjectClient objects, String path, JsonNode metadataAtStart, InstantSource clock) {
        this.objects = objects;
        this.path = path;
        this.metadataAtStart = metadataAtStart;
        this.clock = clock;
    }

    /** @return empty if no CRD defines the resource */
    static Optional<CrdMigrationStatus> start(
            UntypedObjectClient objects, String resource, String migration, InstantSource clock) {
        String path = ObjectPath.of("apiextensions.k8s.io/v1", "customresourcedefinitions", "", resource);
        return objects.get(path).map(crd -> {
            CrdMigrationStatus status = new CrdMigrationStatus(objects, path, crd.path("metadata"), clock);
            status.write(
                    crd,
                    Json.object(),
                    ConditionAccessor.TRUE,
                    "MigrationRunning",
                    "Migration " + migration + " is running.");
            return status;
        });
    }

    void fail() {
        objects.get(path)
                .ifPresent(crd -> write(
                        crd, Json.object(), ConditionAccessor.FALSE, "MigrationFailed", "The migration has failed."));
    }

    void succeed() {
        objects.get(path).ifPresent(crd -> {
            ObjectNode status = Json.object();
            // otherwise some objects may have been written in another storage version
            boolean unchanged = Stream.of("uid", "generation")
                    .allMatch(field -> crd.path("metadata").path(field).equals(metadataAtStart.path(field)));
            if (unchanged) {
                ArrayNode stored = status.putArray("storedVersions");
                crd.at("/spec/versions")
                        .valueStream()
                        .filter(version -> version.path("storage").asBoolean(false))
                        .forEach(version -> stored.add(version.path("name")));
            }
            write(
                    crd,
                    status,
                    ConditionAccessor.FALSE,
                    "MigrationSucceeded",
                    unchanged
                            ? "All objects are in the storage version."
                            : "The definition changed during the migration. Migrate again to update storedVersions.");
        });
    }

    private void write(JsonNode crd, ObjectNode status, String conditionStatus, String reason, String message) {
        ArrayNode conditions = status.putArray("conditions");
        crd.at("/status/conditions")
                .valueStream()
                .filter(condition -> !condition.path("type").asString("").equals(CONDITION))
                .forEach(conditions::add);
        conditions
                .addObject()
                .put("type", CONDITION)
                .put("status", conditionStatus)
                .put("reason", reason)
                .put("message", message)
                .put("lastTransitionTime", Timestamps.time(clock.instant()))
                .set("observedGeneration", crd.at("/metadata/generation"));
        ObjectNode patch = Json.object().set("status", status);
        patch.putObject("metadata").set("resourceVersion", crd.at("/metadata/resourceVersion"));
        objects.mergePatch(path + "/status", patch);
    }
}
