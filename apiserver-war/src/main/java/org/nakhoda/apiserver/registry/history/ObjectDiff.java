package org.nakhoda.apiserver.registry.history;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields in which an object differs between two points in time. */
final class ObjectDiff {
    private final HistoryReadScope reading;
    private final Catalogue catalogue;
    private final Authorizer authorizer;
    private final InstantSource clock;

    ObjectDiff(ClusterStore store, Catalogue catalogue, Authorizer authorizer, InstantSource clock) {
        this.reading = new HistoryReadScope(store);
        this.catalogue = catalogue;
        this.authorizer = authorizer;
        this.clock = clock;
    }

    /**
     * @param object empty if there was none
     * @param write that brought this about; empty if it is older than the history
     */
    private record State(Revision asked, Optional<StoredObject> object, Optional<HistoryEntry> write) {}

    ObjectNode answer(ApiRequest request) {
        HistoryQueryTarget subject = HistoryQueryTarget.of(request, catalogue);
        if (!subject.isOneObject()) {
            throw ApiException.badRequest("resource and name are required to identify the object to compare");
        }
        Optional<RestoreTarget> from = PointInTimeResolver.parameter(request, "from");
        RestoreTarget to = PointInTimeResolver.parameter(request, "to").orElse(new RestoreTarget.Newest());
        List<State> states = reading.of(past -> {
            HistoryAccessFilter sight = new HistoryAccessFilter(authorizer, request.caller(), past);
            sight.require(subject.key());
            State later = state(past, sight, subject.key(), to, "to");
            RestoreTarget before = from.orElseGet(() -> new RestoreTarget.At(later.write
                    .map(write -> new Revision(write.revision().value() - 1))
                    .orElse(later.asked)));
            return List.of(state(past, sight, subject.key(), before, "from"), later);
        });
        if (states.stream().allMatch(state -> state.object.isEmpty())) {
            throw subject.isUnknown()
                    ? subject.unknown()
                    : ApiException.notFound(
                            subject.key().resource(), subject.key().name());
        }
        ObjectNode answer = Json.object();
        answer.set("from", about(states.get(0)));
        answer.set("to", about(states.get(1)));
        ArrayNode changes = answer.putArray("changes");
        for (FieldChange change : FieldChange.between(tree(subject, states.get(0)), tree(subject, states.get(1)))) {
            ObjectNode entry = changes.addObject().put("path", change.path());
            entry.set("before", change.before().isMissingNode() ? entry.nullNode() : change.before());
            entry.set("after", change.after().isMissingNode() ? entry.nullNode() : change.after());
        }
        return answer;
    }

    private State state(
            HistoryReader past, HistoryAccessFilter sight, ResourceKey key, RestoreTarget moment, String parameter) {
        Revision revision = PointInTimeResolver.revision(past, moment, parameter, clock);
        sight.requireThen(key, revision);
        ListResult listing = past.listAt(key.resource(), key.namespace(), key.name(), revision)
                .orElseThrow(
                        () -> PointInTimeResolver.gone(past, key.resource(), key.namespace(), parameter, revision));
        return new State(
                revision,
                listing.objects().stream().findFirst(),
                past.writes(new HistoryFilter.Of(key), Revision.NONE, revision.next(), 1).stream()
                        .filter(write -> sight.reaches(key, write.revision()))
                        .findFirst());
    }

    /** Both states in one version of their kind, in whichever they were stored. */
    private static JsonNode tree(HistoryQueryTarget subject, State state) {
        return state.object
                .map(StoredObject::json)
                .map(json -> subject.type()
                        .<JsonNode>map(type -> StoredToServedConverter.tree(type, json))
                        .orElseGet(() -> Json.parseRepeating(json)))
                .orElse(MissingNode.getInstance());
    }

    private static ObjectNode about(State state) {
        Revision revision = state.object
                .map(StoredObject::revision)
                .or(() -> state.write.map(HistoryEntry::revision))
                .orElse(state.asked);
        WriteOrigin origin = state.write.map(HistoryEntry::origin).orElse(WriteOrigin.UNKNOWN);
        return Json.object()
                .put("revision", revision.toString())
                .put("time", state.write.map(write -> write.time().toString()).orElse(""))
                .put("user", origin.user())
                .put("manager", origin.manager())
                .put("exists", state.object.isPresent());
    }
}
