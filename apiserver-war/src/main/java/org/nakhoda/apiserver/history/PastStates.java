package org.nakhoda.apiserver.history;

import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.api.backup.AsOf;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.authz.Authorizer;
import org.nakhoda.apiserver.authz.Refusal;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestTarget;
import org.nakhoda.apiserver.watch.ReadRevision;
import org.nakhoda.apiserver.watch.WatchGuard;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.Listing;

/** Earlier states in the plain API, for requests that have been authorized for the present: {@code asOf} and old revisions. */
public final class PastStates {
    public static final String PARAMETER = "asOf";

    private final ClusterStore store;
    private final Reading reading;
    private final Authorizer authorizer;
    private final InstantSource clock;

    /** @param authorizer decides who may see the past; it may allow less than the one that decides about the present */
    public PastStates(ClusterStore store, Authorizer authorizer, InstantSource clock) {
        this.store = store;
        this.reading = new Reading(store);
        this.authorizer = authorizer;
        this.clock = clock;
    }

    /** For a request that may name a {@code resourceVersion} or a continue token. */
    public WatchGuard guard(ApiRequest request, RequestTarget target, ResourceType type) {
        return new RevisionGuard(store, authorizer, request, target, type);
    }

    /**
     * @param target as it was authorized for the present
     * @throws ApiException FORBIDDEN if the caller's right to it does not extend to the past
     */
    public void requireAccess(ApiRequest request, RequestTarget target) {
        Refusal.unlessAllowed(authorizer, target.attributes(request.caller(), ""));
    }

    public static boolean asked(ApiRequest request) {
        return !request.parameter(PARAMETER).orElse("").isEmpty();
    }

    /**
     * Of a request that has {@link #asked}.
     *
     * @param name empty for all objects
     * @param continued the revision of a list's first page, which later pages keep to
     * @throws ApiException BAD_REQUEST, FORBIDDEN, or EXPIRED if the history does not reach so far
     */
    public Listing list(
            ApiRequest request, ResourceType type, String namespace, String name, Optional<Revision> continued) {
        AsOf asked = Moments.parameter(request, PARAMETER).orElseThrow();
        if (ReadRevision.parameter(request).filter(other -> other.value() != 0).isPresent()) {
            throw ApiException.badRequest("asOf and resourceVersion both say which state is meant: leave one out");
        }
        AsOf moment = continued.<AsOf>map(AsOf.At::new).orElse(asked);
        return reading.of(past -> {
            Revision revision = Moments.revision(past, moment, PARAMETER, clock);
            new Sight(authorizer, request.caller(), past)
                    .requireThen(new ResourceKey(type.resource(), namespace, name), revision);
            return past.listAt(type.storageResource(), namespace, name, revision)
                    .orElseThrow(() -> Moments.gone(past, PARAMETER, "revision " + revision));
        });
    }
}
