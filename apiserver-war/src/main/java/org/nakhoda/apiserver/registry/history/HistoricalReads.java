package org.nakhoda.apiserver.registry.history;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.registry.watch.AccessPeriodGuard;
import org.nakhoda.apiserver.registry.watch.RequestedResourceVersion;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoredObject;

/** Earlier states in the plain API, for requests that have been authorized for the present: {@code asOf} and old revisions. */
public final class HistoricalReads {
    public static final String PARAMETER = "asOf";

    private final ClusterStore store;
    private final HistoryReadScope reading;
    private final Authorizer authorizer;
    private final InstantSource clock;
    private final HistoricalListMemoryBudget budget =
            new HistoricalListMemoryBudget(Runtime.getRuntime().maxMemory() / 8);

    /** @param authorizer decides who may see the past; it may allow less than the one that decides about the present */
    public HistoricalReads(ClusterStore store, Authorizer authorizer, InstantSource clock) {
        this.store = store;
        this.reading = new HistoryReadScope(store);
        this.authorizer = authorizer;
        this.clock = clock;
    }

    /** For a request that may name a {@code resourceVersion} or a continue token. */
    public AccessPeriodGuard guard(ApiRequest request, RequestInfo target, ResourceType type) {
        return new ResourceVersionAccessGuard(store, authorizer, request, target, type);
    }

    /**
     * @param target as it was authorized for the present
     * @throws ApiException FORBIDDEN if the caller's right to it does not extend to the past
     */
    public void requireAccess(ApiRequest request, RequestInfo target) {
        ForbiddenMessage.unlessAllowed(authorizer, target.attributes(request.caller(), ""));
    }

    public static boolean asked(ApiRequest request) {
        return !request.parameter(PARAMETER).orElse("").isEmpty();
    }

    /**
     * One object, for a request that has {@link #asked}.
     *
     * @return empty if it did not exist then
     * @throws ApiException BAD_REQUEST, FORBIDDEN, or EXPIRED if the history does not reach so far
     */
    public Optional<StoredObject> get(ApiRequest request, ResourceType type, String namespace, String name) {
        RestoreTarget moment = moment(request);
        return reading.of(past -> {
            Revision revision = revision(past, request, new ResourceKey(type.resource(), namespace, name), moment);
            return past
                    .listAt(type.storageResource(), namespace, name, revision)
                    .orElseThrow(() ->
                            PointInTimeResolver.gone(past, type.storageResource(), namespace, PARAMETER, revision))
                    .objects()
                    .stream()
                    .findFirst();
        });
    }

    /**
     * Which part of a list is asked for.
     *
     * @param continued the revision of the list's first page, which later pages keep to
     * @param after the last key of the page before
     * @param limit 0 for none
     */
    public record Paging(Optional<Revision> continued, Optional<ResourceKey> after, long limit) {}

    /**
     * A list, for a request that has {@link #asked}.
     *
     * @throws ApiException as {@link #get} does, and if there is no memory for the list
     */
    public HistoricalListPage list(
            ApiRequest request, ResourceType type, String namespace, Paging paging, Predicate<StoredObject> selected) {
        RestoreTarget asked = moment(request);
        RestoreTarget moment =
                paging.continued.<RestoreTarget>map(RestoreTarget.At::new).orElse(asked);
        return reading.of(past -> {
            Revision revision = revision(past, request, new ResourceKey(type.resource(), namespace, ""), moment);
            HistoricalListPage page = new HistoricalListPage(
                    store,
                    revision,
                    paging.limit,
                    selected,
                    budget,
                    request.caller().name());
            try {
                if (!past.scanAt(type.storageResource(), namespace, "", revision, paging.after, page::add)) {
                    throw PointInTimeResolver.gone(past, type.storageResource(), namespace, PARAMETER, revision);
                }
                return page;
            } catch (RuntimeException e) {
                page.release();
                throw e;
            }
        });
    }

    private static RestoreTarget moment(ApiRequest request) {
        RestoreTarget asked = PointInTimeResolver.parameter(request, PARAMETER).orElseThrow();
        if (RequestedResourceVersion.parameter(request)
                .filter(other -> other.value() != 0)
                .isPresent()) {
            throw ApiException.badRequest("asOf and resourceVersion cannot be used together");
        }
        return asked;
    }

    private Revision revision(HistoryReader past, ApiRequest request, ResourceKey key, RestoreTarget moment) {
        Revision revision = PointInTimeResolver.revision(past, moment, PARAMETER, clock);
        new HistoryAccessFilter(authorizer, request.caller(), past).requireThen(key, revision);
        return revision;
    }
}
