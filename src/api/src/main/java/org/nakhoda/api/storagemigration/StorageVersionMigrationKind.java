package org.nakhoda.api.storagemigration;

import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A request to rewrite all objects of a resource in its current storage version. */
public final class StorageVersionMigrationKind {
    public static final String RUNNING = "Running";
    public static final String SUCCEEDED = "Succeeded";
    public static final String FAILED = "Failed";

    private StorageVersionMigrationKind() {}

    public static ResourceType declare() {
        return ResourceType.of("storagemigration.k8s.io", "v1", "StorageVersionMigration")
                .plural("storageversionmigrations")
                .clusterScoped()
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.storagemigration.v1.StorageVersionMigration"))
                .strategy(new StorageVersionMigrationStrategy())
                .columns(
                        ColumnFactories.text("Name", "Name of the migration", ColumnFactories::name),
                        ColumnFactories.text(
                                "Resource", "The resource to migrate", StorageVersionMigrationKind::resource),
                        ColumnFactories.text(
                                "Status", "Running, Succeeded or Failed", StorageVersionMigrationKind::state))
                .build();
    }

    private static String resource(ObjectNode migration) {
        JsonNode resource = migration.path("spec").path("resource");
        return new GroupResource(
                        JsonTreeAccessors.text(resource, "group"), JsonTreeAccessors.text(resource, "resource"))
                .toString();
    }

    private static String state(ObjectNode migration) {
        return Stream.of(FAILED, SUCCEEDED, RUNNING)
                .filter(type -> is(migration, type))
                .findFirst()
                .orElse("Unknown");
    }

    static boolean is(JsonNode migration, String conditionType) {
        return migration
                .path("status")
                .path("conditions")
                .valueStream()
                .anyMatch(condition -> JsonTreeAccessors.text(condition, "type").equals(conditionType)
                        && JsonTreeAccessors.text(condition, "status").equals("True"));
    }
}
