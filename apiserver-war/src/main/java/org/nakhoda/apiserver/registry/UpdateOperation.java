package org.nakhoda.apiserver.registry;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.Conversion;
import org.nakhoda.api.catalogue.Strategy;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces an object, or its status. A client that names a resourceVersion changes exactly that state or nothing; one
 * that names none changes whatever is there. An update that changes nothing keeps the resourceVersion, and one that
 * takes the last finalizer from an object under deletion completes the deletion.
 */
final class UpdateOperation {
    static final String MODIFIED =
            "the object has been modified; please apply your changes to the latest version and try again";
    private static final String REVISION = "resourceVersion";
    /** An update without a resourceVersion that is overtaken this often meets more writers than can be waited for. */
    private static final int ATTEMPTS = 16;

    private final ClusterStore store;
    private final StoreCommitter commits;
    private final AdmissionChain admission;
    private final PerObjectWriteLock turns = new PerObjectWriteLock();

    UpdateOperation(ClusterStore store, StoreCommitter commits, AdmissionChain admission) {
        this.store = store;
        this.commits = commits;
        this.admission = admission;
    }

    /** Makes the new state out of the current one, which it must not edit. Called again if another writer was quicker. */
    @FunctionalInterface
    interface Change {
        ObjectNode apply(ObjectNode current);
    }

    /** Which part of the object a write is about. */
    enum Part {
        MAIN,
        STATUS,
        /** Whatever the server itself decides, such as a pod's node: the kind's rules for clients do not apply. */
        SERVER
    }

    /** @return the stored bytes of the new state */
    byte[] update(RequestContext call, Part part, Change change) {
        return update(call, part, change, admission);
    }

    /** @see #update(Call, Part, Change) */
    byte[] update(RequestContext call, Part part, Change change, AdmissionInvoker asking) {
        Optional<byte[]> atOnce =
                turns.areTakenAt(call.key()) ? Optional.empty() : attempt(1, call, part, change, asking);
        return atOnce.or(() -> turns.take(call.key(), () -> attempt(ATTEMPTS, call, part, change, asking)))
                .orElseThrow(() -> ApiException.conflict(call.resource(), call.name(), MODIFIED));
    }

    /**
     * Writes a subresource that takes only some fields from what a client sends. What admission makes of the object passes the same
     * filter, so that a webhook cannot store other fields, or invalid ones.
     *
     * @param take builds and validates the new state, given the current one and the one that is wanted
     */
    byte[] updateFields(RequestContext call, Change wanted, BinaryOperator<ObjectNode> take) {
        return update(call, Part.SERVER, current -> take.apply(current, wanted.apply(current)), new AdmissionInvoker() {
            @Override
            public void mutate(AdmissionRequest write) {
                ObjectNode before = write.object().deepCopy();
                admission.mutate(write);
                if (!before.equals(write.object())) {
                    ObjectNode taken = take.apply(write.old(), write.object().deepCopy());
                    write.object().removeAll().setAll(taken);
                }
            }

            @Override
            public void validate(AdmissionRequest write) {
                admission.validate(write);
            }
        });
    }

    /** @return empty if another writer was quicker each time */
    private Optional<byte[]> attempt(
            int times, RequestContext call, Part part, Change change, AdmissionInvoker asking) {
        for (int i = 0; i < times; i++) {
            StoredObject current =
                    store.get(call.key()).orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
            ObjectNode old = stored(call, current);
            ObjectNode object = change.apply(old);
            boolean conditional = precondition(call, object, current);
            AdmissionRequest admitted = prepare(call, part, object, old, asking);
            Optional<byte[]> written = reserveAndCommit(call, admitted, current);
            if (written.isPresent()) {
                return written;
            }
            if (conditional) {
                throw ApiException.conflict(call.resource(), call.name(), MODIFIED);
            }
        }
        return Optional.empty();
    }

    /** The current state, as this release would have stored it, so that what earlier ones left out or kept counts for no change. */
    private static ObjectNode stored(RequestContext call, StoredObject current) {
        ObjectNode object = StoredToServedConverter.tree(call.type(), current.json());
        if (call.type().mergesStrategically()) {
            SchemaConformanceResult.check(call.type().schema(), object);
        }
        return object;
    }

    /** @return whether the client insists on the state it has seen */
    private static boolean precondition(RequestContext call, ObjectNode object, StoredObject current) {
        String uid = ServerSetMetadata.text(object, "uid");
        if (!uid.isEmpty() && !uid.equals(current.uid())) {
            throw ApiException.conflict(
                    call.resource(),
                    call.name(),
                    "Precondition failed: UID in precondition: " + uid + ", UID in object meta: " + current.uid());
        }
        return requireRevision(
                call,
                ServerSetMetadata.text(object, "resourceVersion"),
                current.revision().toString());
    }

    /**
     * @return whether the client has named a resourceVersion
     * @throws ApiException CONFLICT if that is not the current one
     */
    static boolean requireRevision(RequestContext call, String revision, String current) {
        if (revision.isEmpty() || revision.equals("0")) {
            return false;
        }
        if (!revision.equals(current)) {
            parse(revision);
            throw ApiException.conflict(call.resource(), call.name(), MODIFIED);
        }
        return true;
    }

    private static void parse(String revision) {
        try {
            Revision.parse(revision);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest("invalid resource version \"" + revision + "\": not a number");
        }
    }

    private static AdmissionRequest prepare(
            RequestContext call, Part part, ObjectNode object, ObjectNode old, AdmissionInvoker asking) {
        Strategy strategy = call.type().strategy();
        ServerSetMetadata.carryOver(object, old, call);
        strategy.setDefaults(object);
        switch (part) {
            case MAIN -> strategy.prepareForUpdate(object, old);
            case STATUS -> strategy.prepareForStatusUpdate(object, old, call.time());
            case SERVER -> {}
        }
        ManagedFieldsUpdater.updated(call, object, old);
        AdmissionRequest admitted = AdmissionChain.request(Operation.UPDATE, call, call.name(), object, old);
        asking.mutate(admitted);
        strategy.setDefaults(object);
        if (part == Part.MAIN) {
            // what admission takes back, such as a toleration that an applied list lacks, is no change of the
            // specification
            strategy.prepareForUpdate(object, old);
        }
        ValidationErrors.check(call.type(), call.name(), errors -> {
            switch (part) {
                case MAIN -> {
                    errors.addNew(object, old, strategy::validate);
                    strategy.validateUpdate(object, old, errors);
                }
                case STATUS -> strategy.validateStatusUpdate(object, old, errors);
                case SERVER -> {}
            }
        });
        asking.validate(admitted);
        for (String warning : part == Part.MAIN ? strategy.updateWarnings(object, old) : List.<String>of()) {
            if (!call.warnings().contains(warning)) {
                call.warnings().add(warning);
            }
        }
        return admitted;
    }

    /** @return empty if another writer was quicker */
    private Optional<byte[]> reserveAndCommit(RequestContext call, AdmissionRequest admitted, StoredObject current) {
        Reservation reservation = admission.reserve(admitted);
        Consumer<Reservation> end = Reservation::released;
        try {
            Optional<byte[]> written = commit(call, admitted, current);
            if (written.isPresent() && !call.options().dryRun()) {
                end = Reservation::committed;
            }
            return written;
        } catch (StoreException e) {
            end = StoreCommitter.ending(e);
            throw e;
        } finally {
            end.accept(reservation);
        }
    }

    /** The same fields in another order, as a client sends them that has read them in protobuf, are no change. */
    private static boolean changesNothing(
            RequestContext call, AdmissionRequest admitted, byte[] written, byte[] stored) {
        if (written.length != stored.length) {
            return false;
        }
        if (Arrays.equals(written, stored)) {
            return true;
        }
        // what is stored in an older shape is brought into today's by whatever write comes next
        Conversion conversion = call.type().conversion();
        if (conversion != null && !conversion.isIndexed() && !conversion.isShapeOf(stored)) {
            return false;
        }
        ServerSetMetadata.of(admitted.object())
                .set(REVISION, ServerSetMetadata.of(admitted.old()).get(REVISION));
        return Json.equal(admitted.object(), admitted.old());
    }

    /** @return empty if another writer was quicker */
    private Optional<byte[]> commit(RequestContext call, AdmissionRequest admitted, StoredObject current) {
        ObjectNode object = admitted.object();
        EncodedDocument document = commits.encode(call.type(), object);
        byte[] unchanged = document.at(current.revision());
        boolean completesDeletion = DeletionPlan.completed(call.type().strategy(), object);
        if (!completesDeletion && changesNothing(call, admitted, unchanged, current.json())) {
            return Optional.of(current.json());
        }
        if (!completesDeletion) {
            ObjectSizeLimits.checkObject(document, current.json());
        }
        if (call.options().dryRun()) {
            return Optional.of(unchanged);
        }
        ResourceKey key = current.key();
        WriteOutcome outcome = commits.commit(
                call.type(),
                completesDeletion
                        ? new Write.Delete(
                                key,
                                current.revision(),
                                document,
                                call.origins().ofDeletion(object))
                        : new Write.Update(
                                key,
                                current.revision(),
                                document,
                                call.origins().ofChange(admitted.old(), object),
                                EssentialWriteClassifier.ofUpdate(
                                        call.request().caller().name(),
                                        key.resource(),
                                        admitted.old(),
                                        object,
                                        document.json().length)));
        if (outcome instanceof WriteOutcome.Committed committed) {
            return Optional.of(committed.object().json());
        }
        if (outcome instanceof WriteOutcome.NotFound) {
            throw ApiException.notFound(call.resource(), call.name());
        }
        return Optional.empty();
    }
}
