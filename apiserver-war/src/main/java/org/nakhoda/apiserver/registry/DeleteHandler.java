package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.representation.DeletionResponsePolicy;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;
import tools.jackson.databind.node.ObjectNode;

/** Deletes an object, or begins to. */
final class DeleteHandler {
    private static final int ATTEMPTS = 16;

    private final ClusterStore store;
    private final StoreCommitter commits;
    private final AdmissionChain admission;
    private final Clock clock;

    DeleteHandler(ClusterStore store, StoreCommitter commits, AdmissionChain admission, Clock clock) {
        this.store = store;
        this.commits = commits;
        this.admission = admission;
        this.clock = clock;
    }

    ApiResponse handle(RequestContext call) {
        DeleteOptions options = DeleteOptions.of(call);
        Deleted deleted = delete(call, options);
        warn(call, options);
        if (!deleted.gone) {
            return ObjectResponses.object(call, options.cascades() ? 202 : 200, deleted.bytes);
        }
        return DeletionResponsePolicy.isObject(call.type())
                ? ObjectResponses.object(call, 200, deleted.bytes)
                : ObjectResponses.success(call, 200, deleted.uid);
    }

    /** Tells who did not say what becomes of dependents when that may surprise. */
    static void warn(RequestContext call, DeleteOptions options) {
        if (options.propagation() == null) {
            call.type().strategy().deletionWarnings().forEach(call::warn);
        }
    }

    /** @param gone whether the object is not there any more; else it is under deletion */
    @SuppressWarnings("ArrayRecordComponent") // sent, never compared
    record Deleted(byte[] bytes, String uid, boolean gone) {}

    Deleted delete(RequestContext call, DeleteOptions options) {
        return delete(call, options, admission);
    }

    Deleted delete(RequestContext call, DeleteOptions options, AdmissionInvoker asking) {
        return new Attempt(call, options, asking).finish();
    }

    /** Admits and decides the deletion, and hands its write to the store without waiting for it. */
    Attempt begin(RequestContext call, DeleteOptions options) {
        return new Attempt(call, options, admission);
    }

    /** The deletion of one state of an object, under way. */
    final class Attempt {
        private final RequestContext call;
        private final DeleteOptions options;
        private final AdmissionInvoker asking;
        private final StoredObject current;
        /** Null if the deletion changes nothing. */
        private final Write write;
        /** Null if nothing is written. */
        private final CompletableFuture<WriteOutcome> submitted;

        private Attempt(RequestContext call, DeleteOptions options, AdmissionInvoker asking) {
            this.call = call;
            this.options = options;
            this.asking = asking;
            this.current = store.get(call.key()).orElseThrow(() -> ApiException.notFound(call.resource(), call.name()));
            checkPreconditions(call, options, current);
            asking.validate(
                    AdmissionChain.deletion(call, StoredToServedConverter.tree(call.type(), current.json()), options));
            ObjectNode object = StoredToServedConverter.tree(call.type(), current.json());
            this.write =
                    write(call, DeletionPlan.of(call.type().strategy(), object, options, clock.instant()), current);
            this.submitted = write == null || options.dryRun() ? null : commits.submit(write);
        }

        /** Whether the store has still to answer. */
        boolean pending() {
            return submitted != null && !submitted.isDone();
        }

        /** Waits for the store. If another writer was quicker, the new state is admitted and decided anew. */
        Deleted finish() {
            int most = options.resourceVersion().isEmpty() ? ATTEMPTS : 1;
            Optional<Deleted> deleted = await();
            for (int made = 1; deleted.isEmpty() && made < most; made++) {
                deleted = new Attempt(call, options, asking).await();
            }
            return deleted.orElseThrow(
                    () -> ApiException.conflict(call.resource(), call.name(), UpdateOperation.MODIFIED));
        }

        /** @return empty if another writer was quicker */
        private Optional<Deleted> await() {
            if (submitted == null) {
                return deleted(write == null ? current.json() : document(write).at(current.revision()));
            }
            WriteOutcome outcome = commits.await(call.type(), submitted);
            if (outcome instanceof WriteOutcome.NotFound) {
                throw ApiException.notFound(call.resource(), call.name());
            }
            return outcome instanceof WriteOutcome.Committed committed
                    ? deleted(committed.object().json())
                    : Optional.empty();
        }

        private Optional<Deleted> deleted(byte[] bytes) {
            return Optional.of(new Deleted(bytes, current.uid(), write instanceof Write.Delete));
        }
    }

    /**
     * @throws ApiException CONFLICT if the object is not, or is not as, the client thinks
     */
    static void checkPreconditions(RequestContext call, DeleteOptions options, StoredObject current) {
        // Kubernetes puts the kind, not the plural, in this refusal
        GroupResource kind = new GroupResource(call.type().group(), call.type().kind());
        if (!options.uid().isEmpty() && !options.uid().equals(current.uid())) {
            throw ApiException.conflict(
                    kind,
                    call.name(),
                    "the UID in the precondition (" + options.uid() + ") does not match the UID in record ("
                            + current.uid() + "). The object might have been deleted and then recreated");
        }
        String revision = options.resourceVersion();
        if (!revision.isEmpty() && !revision.equals(current.revision().toString())) {
            throw ApiException.conflict(
                    kind,
                    call.name(),
                    "the ResourceVersion in the precondition (" + revision
                            + ") does not match the ResourceVersion in record (" + current.revision()
                            + "). The object might have been modified");
        }
    }

    private static EncodedDocument document(Write write) {
        return write instanceof Write.Delete delete ? delete.lastState() : ((Write.Update) write).document();
    }

    private Write write(RequestContext call, DeletionPlan deletion, StoredObject current) {
        if (deletion instanceof DeletionPlan.Remove remove) {
            return new Write.Delete(
                    current.key(),
                    current.revision(),
                    commits.encode(call.type(), remove.lastState()),
                    call.origins().ofDeletion(remove.lastState()));
        }
        if (deletion instanceof DeletionPlan.Mark mark) {
            return new Write.Update(
                    current.key(),
                    current.revision(),
                    commits.encode(call.type(), mark.object()),
                    call.origins().of(mark.object()),
                    Write.Priority.DELETION);
        }
        return null;
    }
}
