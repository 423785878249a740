package org.nakhoda.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.fieldmanager.InvalidConfigurationException;
import org.nakhoda.api.fieldmanager.KindVersionConversions;
import org.nakhoda.api.fieldmanager.ManagedFields;
import org.nakhoda.api.fieldmanager.ManagedFieldsUpdateTracker;
import org.nakhoda.api.fieldmanager.ManagerIdentity;
import org.nakhoda.api.fieldmanager.ManagerIdentity.Operation;
import org.nakhoda.api.fieldmanager.ServerSideApply;
import org.nakhoda.api.fieldmanager.ServerSideApply.Applied;
import org.nakhoda.api.fieldmanager.ServerSideApply.Conflict;
import org.nakhoda.api.fieldmanager.ServerSideApply.Conflicts;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.StatusCause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Notes in {@code metadata.managedFields} who wrote what, on every write. */
final class ManagedFieldsUpdater {
    static final String FIELD = "managedFields";

    private static final Logger LOG = LoggerFactory.getLogger(ManagedFieldsUpdater.class);

    /** What is written through these is the server's own doing and noted for nobody. */
    private static final Set<String> UNNOTED = Set.of("binding", "eviction");

    private ManagedFieldsUpdater() {}

    /**
     * A new object is its creator's, as it was sent and defaulted, but for a status that is written apart. What the server makes of
     * it from then on is nobody's. One that is made by applying says already whose it is.
     */
    static void created(RequestContext call, ObjectNode object) {
        if (call.applies()) {
            return;
        }
        JsonNode status = call.type().subresources().contains("status") ? object.remove("status") : null;
        set(
                object,
                ManagedFieldsUpdateTracker.created(
                                call.type().schema(), object, manager(call, Operation.UPDATE), call.time())
                        .toJson());
        if (status != null) {
            object.set("status", status);
        }
    }

    /**
     * What an update changed is its client's. The managers that a client sends are believed, because this is how
     * ownership is moved; that it sends none means nothing, since many do not know of them.
     */
    static void updated(RequestContext call, ObjectNode object, ObjectNode old) {
        if (call.applies()) {
            return;
        }
        JsonNode before = ServerSetMetadata.of(old).get(FIELD);
        String subresource = call.target().subresource();
        JsonNode sent = subresource.isEmpty() ? ServerSetMetadata.of(object).get(FIELD) : before;
        if (UNNOTED.contains(subresource)) {
            JsonTreeAccessors.carry(ServerSetMetadata.of(old), ServerSetMetadata.of(object), FIELD);
            return;
        }
        if (ManagedFields.isReset(sent)) {
            set(object, null);
            return;
        }
        ManagedFields stored = ManagedFields.stored(before);
        ManagedFields managed = sent == null || sent == before || sent.equals(before)
                ? stored
                : ManagedFields.parse(sent).filter(parsed -> !parsed.isEmpty()).orElse(stored);
        ManagedFields after = managed.isEmpty() ? managed : after(call, object, old, managed);
        if (after == stored) {
            JsonTreeAccessors.carry(ServerSetMetadata.of(old), ServerSetMetadata.of(object), FIELD);
        } else {
            set(object, after.toJson());
        }
    }

    /** An update does not fail because who manages what cannot be told: this stays as it was then, as in Kubernetes. */
    private static ManagedFields after(RequestContext call, ObjectNode object, ObjectNode old, ManagedFields managed) {
        try {
            return ManagedFieldsUpdateTracker.updated(
                    call.type().schema(),
                    old,
                    object,
                    managed,
                    manager(call, Operation.UPDATE),
                    versions(call),
                    call.time());
        } catch (ApiException e) {
            LOG.warn(
                    "Failed to update the managedFields of {} \"{}\", keeping them unchanged: {}",
                    call.type(),
                    call.name(),
                    e.getMessage());
            return managed;
        }
    }

    /** What becomes of an object, and of its managers, when a configuration is applied to it. */
    static ObjectNode applied(RequestContext call, ObjectNode live, ObjectNode configuration) {
        JsonNode before = ServerSetMetadata.of(live).get(FIELD);
        try {
            ServerSideApply.Outcome outcome = applying(call).apply(live, configuration, ManagedFields.stored(before));
            if (outcome instanceof Applied applied) {
                set(applied.object(), applied.managed().toJson());
                return applied.object();
            }
            throw refusal(call, ((Conflicts) outcome).list());
        } catch (InvalidConfigurationException e) {
            throw AppliedConfiguration.untyped(call, e.getMessage());
        }
    }

    /** Notes the managers of an object that is made by applying; {@code object} is the configuration still. */
    static void appliedFirst(RequestContext call, ObjectNode object) {
        try {
            set(object, applying(call).created(object).toJson());
        } catch (InvalidConfigurationException e) {
            throw AppliedConfiguration.untyped(call, e.getMessage());
        }
    }

    private static ServerSideApply applying(RequestContext call) {
        return new ServerSideApply(
                call.type().schema(),
                versions(call),
                manager(call, Operation.APPLY),
                call.options().force(),
                call.time());
    }

    private static KindVersionConversions versions(RequestContext call) {
        return new KindVersionConverter(call.catalogue(), call.type());
    }

    private static void set(ObjectNode object, ArrayNode managed) {
        if (managed == null) {
            ServerSetMetadata.of(object).remove(FIELD);
        } else {
            ServerSetMetadata.of(object).set(FIELD, managed);
        }
    }

    private static ManagerIdentity manager(RequestContext call, Operation operation) {
        ResourceType type = call.type();
        return new ManagerIdentity(
                FieldManagerName.of(call),
                operation,
                type.apiVersion(),
                call.target().subresource());
    }

    /** Who scales is told of the Scale, whatever field of its object this stands for. */
    private static Conflict told(RequestContext call, Conflict conflict) {
        ManagerIdentity manager = conflict.manager();
        return call.target().subresource().equals("scale")
                ? new Conflict(
                        new ManagerIdentity(
                                manager.name(), manager.operation(), ScaleHandler.API_VERSION, manager.subresource()),
                        ".spec.replicas")
                : conflict;
    }

    private static ApiException refusal(RequestContext call, List<Conflict> found) {
        List<Conflict> conflicts =
                found.stream().map(conflict -> told(call, conflict)).toList();
        List<StatusCause> causes = new ArrayList<>();
        TreeMap<String, List<String>> byManager = new TreeMap<>();
        for (Conflict conflict : conflicts) {
            String manager = conflict.manager().toString();
            causes.add(new StatusCause("FieldManagerConflict", "conflict with " + manager, conflict.path()));
            byManager.computeIfAbsent(manager, m -> new ArrayList<>()).add(conflict.path());
        }
        String message = conflicts.size() == 1
                ? "Apply failed with 1 conflict: conflict with " + byManager.firstKey() + ": "
                        + conflicts.get(0).path()
                : "Apply failed with " + conflicts.size() + " conflicts: "
                        + byManager.entrySet().stream()
                                .map(manager -> "conflicts with " + manager.getKey() + ":\n- "
                                        + String.join("\n- ", manager.getValue()))
                                .collect(Collectors.joining("\n"));
        return ApiException.applyConflict(message, causes);
    }
}
