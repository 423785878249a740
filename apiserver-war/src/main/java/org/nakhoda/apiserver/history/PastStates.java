package org.nakhoda.apiserver.history;

import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.api.backup.AsOf;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.authz.Authorizer;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.watch.ReadRevision;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.Listing;

/** The parameter {@code asOf} of gets and lists, which have been authorized as those of the present. */
public final class PastStates {
    public static final String PARAMETER = "asOf";

    private final Reading reading;
    private final Authorizer authorizer;
    private final InstantSource clock;

    public PastStates(ClusterStore store, Authorizer authorizer, InstantSource clock) {
        this.reading = new Reading(store);
        this.authorizer = authorizer;
        this.clock = clock;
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
