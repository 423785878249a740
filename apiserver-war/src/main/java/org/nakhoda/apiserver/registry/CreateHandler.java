package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.time.Instant;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.node.ObjectNode;

/** Makes a new object, under its own name or one that is generated. */
final class CreateHandler {
    /** So many generated names may be taken before the client is told. */
    private static final int NAME_ATTEMPTS = 8;

    private final ClusterStore store;
    private final StoreCommitter commits;
    private final AdmissionChain admission;
    private final Clock clock;

    CreateHandler(ClusterStore store, StoreCommitter commits, AdmissionChain admission, Clock clock) {
        this.store = store;
        this.commits = commits;
        this.admission = admission;
        this.clock = clock;
    }

    ApiResponse handle(RequestContext call) {
        return ObjectResponses.object(call, 201, create(call, RequestBodyDecoder.object(call)));
    }

    /** @return the new object's stored bytes */
    byte[] create(RequestContext call, ObjectNode object) {
        Instant now = clock.instant();
        ServerSetMetadata.begin(object, call, now);
        String base = ServerSetMetadata.text(object, "generateName");
        if (!ServerSetMetadata.text(object, "name").isEmpty() || base.isEmpty()) {
            return attempt(call, object, now, false);
        }
        String name = "";
        for (int i = 0; i < NAME_ATTEMPTS; i++) {
            name = NameGenerator.generate(base);
            ObjectNode candidate = object.deepCopy();
            ServerSetMetadata.of(candidate).put("name", name);
            byte[] created = attempt(call, candidate, now, true);
            if (created != null) {
                return created;
            }
        }
        throw ApiException.noNameGenerated(call.resource(), name);
    }

    /** @return null if the name is taken and another one may be tried */
    private byte[] attempt(RequestContext call, ObjectNode object, Instant now, boolean another) {
        String name = ServerSetMetadata.text(object, "name");
        AdmissionRequest admitted = prepare(call, object, name, now);
        ServerSetMetadata.forgetRevision(object, call);
        Reservation reservation = admission.reserve(admitted);
        Consumer<Reservation> end = Reservation::released;
        try {
            EncodedDocument document = commits.encode(call.type(), object);
            ObjectSizeLimits.checkObject(document, new byte[0]);
            if (call.options().dryRun()) {
                if (store.get(call.key(name)).isPresent()) {
                    throw ApiException.alreadyExists(call.resource(), name);
                }
                return withoutRevision(document.json());
            }
            WriteOutcome outcome = commits.commit(
                    call.type(),
                    new Write.Create(
                            call.key(name),
                            document,
                            call.origins().of(object),
                            EssentialWriteClassifier.ofCreation(
                                    call.request().caller().name(), call.key(name))));
            if (outcome instanceof WriteOutcome.Committed made) {
                end = Reservation::committed;
                return made.object().json();
            }
        } catch (StoreException e) {
            end = StoreCommitter.ending(e);
            throw e;
        } finally {
            end.accept(reservation);
        }
        if (another) {
            return null;
        }
        throw ApiException.alreadyExists(call.resource(), name);
    }

    /** What was not stored has no revision. */
    private static byte[] withoutRevision(byte[] json) {
        ObjectNode object = (ObjectNode) Json.parse(json);
        ServerSetMetadata.of(object).remove("resourceVersion");
        return Json.bytes(object);
    }

    private AdmissionRequest prepare(RequestContext call, ObjectNode object, String name, Instant now) {
        Strategy strategy = call.type().strategy();
        strategy.setDefaults(object);
        ManagedFieldsUpdater.created(call, object);
        strategy.prepareForCreate(object, now);
        if (call.type().mergesStrategically() && object.get("status") instanceof ObjectNode status) {
            SchemaConformanceResult.check(call.type().schema().properties().get("status"), status);
        }
        AdmissionRequest admitted = AdmissionChain.request(Operation.CREATE, call, name, object, null);
        admission.mutate(admitted);
        strategy.setDefaults(object);
        ValidationErrors.check(call.type(), name, errors -> {
            strategy.validate(object, errors);
            strategy.validateCreate(object, errors);
        });
        admission.validate(admitted);
        call.warnings().addAll(strategy.warnings(object));
        return admitted;
    }
}
