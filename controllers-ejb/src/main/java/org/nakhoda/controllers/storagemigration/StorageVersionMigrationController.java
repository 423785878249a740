package org.nakhoda.controllers.storagemigration;

import static org.nakhoda.api.storagemigration.StorageVersionMigrationKind.FAILED;
import static org.nakhoda.api.storagemigration.StorageVersionMigrationKind.RUNNING;
import static org.nakhoda.api.storagemigration.StorageVersionMigrationKind.SUCCEEDED;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigration;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigrationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.discovery.ResourceDiscovery;
import org.nakhoda.controllers.discovery.ServedResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rewrites all objects of a resource with empty patches, so that the API server stores them in the current storage version. One reconciliation
 * makes one whole pass, which is safe to repeat after an error or a failover.
 */
public final class StorageVersionMigrationController implements Reconciler<ObjectName> {
    /** A CRD may be created together with its migration. */
    private static final Duration WAIT_FOR_RESOURCE = Duration.ofMinutes(1);

    private static final Duration DISCOVERY_POLL = Duration.ofSeconds(5);
    private static final Set<Integer> REJECTIONS = Set.of(400, 403, 405, 413, 415, 422);
    private static final int MAX_MESSAGE_LENGTH = 1024;

    private final Lister<StorageVersionMigration> migrations;
    private final KubernetesClient client;
    private final UntypedObjectClient objects;
    private final InstantSource clock;

    private StorageVersionMigrationController(
            Lister<StorageVersionMigration> migrations, KubernetesClient client, InstantSource clock) {
        this.migrations = migrations;
        this.client = client;
        this.objects = new UntypedObjectClient(client);
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<StorageVersionMigration> migrations = context.informers().of(StorageVersionMigration.class);
        return context.runner(
                        "storage-version-migration",
                        new StorageVersionMigrationController(
                                migrations, context.clientFor("storage-version-migrator-controller"), context.clock()))
                .fedBy(KeySource.of(migrations))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        StorageVersionMigration migration = migrations.get(key).orElse(null);
        if (migration == null || is(migration, SUCCEEDED) || is(migration, FAILED)) {
            return Result.done();
        }
        var named = migration.getSpec().getResource();
        GroupResource wanted = new GroupResource(Objects.toString(named.getGroup(), ""), named.getResource());
        ResourceDiscovery discovery = ResourceDiscovery.of(client);
        Optional<ServedResource> resource = discovery.resources().stream()
                .filter(served -> served.name().equals(wanted.toString()))
                .findFirst();
        if (resource.isEmpty()) {
            if (clock.instant()
                    .isBefore(Instant.parse(migration.getMetadata().getCreationTimestamp())
                            .plus(WAIT_FOR_RESOURCE))) {
                return Result.after(DISCOVERY_POLL);
            }
            finish(migration, FAILED, "The API server does not serve " + wanted + ".");
        } else if (!resource.get().allows("list", "patch")) {
            finish(migration, FAILED, wanted + " cannot be listed and patched.");
        } else if (is(migration, RUNNING)) {
            migrate(migration, resource.get());
        } else {
            start(migration, resource.get());
        }
        return Result.done();
    }

    private void start(StorageVersionMigration migration, ServedResource resource) {
        Optional<String> version = objects.get(resource.collectionPath("") + "?limit=1")
                .map(list -> list.at("/metadata/resourceVersion").asString(null));
        Condition running = condition(
                RUNNING, ConditionAccessor.TRUE, "StorageVersionMigrationInProgress", "The migration is running.");
        client.resource(new StorageVersionMigrationBuilder(migration)
                        .editOrNewStatus()
                        .withResourceVersion(Optional.ofNullable(migration.getStatus())
                                .map(status -> status.getResourceVersion())
                                .or(() -> version)
                                .orElse(null))
                        .withConditions(ConditionAccessor.STANDARD.with(conditions(migration), running))
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private void migrate(StorageVersionMigration migration, ServedResource resource) {
        Optional<CrdMigrationStatus> crd = CrdMigrationStatus.start(
                objects, resource.name(), migration.getMetadata().getName(), clock);
        LongAdder count = new LongAdder();
        try {
            boolean served = objects.each(resource.collectionPath(""), object -> {
                rewrite(resource, object.path("metadata"));
                count.increment();
            });
            if (!served) {
                throw new KubernetesClientException(
                        resource.name() + " is no longer served in " + resource.apiVersion());
            }
        } catch (KubernetesClientException e) {
            if (!REJECTIONS.contains(e.getCode())) {
                throw e;
            }
            crd.ifPresent(CrdMigrationStatus::fail);
            String cause = String.valueOf(e.getMessage());
            finish(
                    migration,
                    FAILED,
                    "Failed after " + count + " objects: "
                            + cause.substring(0, Math.min(cause.length(), MAX_MESSAGE_LENGTH)));
            return;
        }
        crd.ifPresent(CrdMigrationStatus::succeed);
        finish(migration, SUCCEEDED, "Migrated " + count + " objects.");
    }

    private void rewrite(ServedResource resource, JsonNode metadata) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").set("resourceVersion", metadata.path("resourceVersion"));
        try {
            objects.mergePatch(
                    resource.path(
                            metadata.path("namespace").asString(""),
                            metadata.path("name").asString("")),
                    patch);
        } catch (KubernetesClientException e) {
            // after a conflict, somebody else's write has migrated the object
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private void finish(StorageVersionMigration migration, String outcome, String message) {
        List<Condition> conditions = ConditionAccessor.STANDARD.with(
                conditions(migration),
                condition(RUNNING, ConditionAccessor.FALSE, "MigrationCompleted", "The migration has ended."));
        conditions = ConditionAccessor.STANDARD.with(
                conditions, condition(outcome, ConditionAccessor.TRUE, "StorageVersionMigration" + outcome, message));
        client.resource(new StorageVersionMigrationBuilder(migration)
                        .editOrNewStatus()
                        .withConditions(conditions)
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private Condition condition(String type, String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(Timestamps.time(clock.instant()))
                .build();
    }

    private static boolean is(StorageVersionMigration migration, String type) {
        return ConditionAccessor.STANDARD.is(conditions(migration), type, ConditionAccessor.TRUE);
    }

    private static List<Condition> conditions(StorageVersionMigration migration) {
        return migration.getStatus() == null ? List.of() : migration.getStatus().getConditions();
    }
}
