package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceExposure;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.SubresourceDiscoveryInfo;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.AccessPeriodGuard;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.registry.watch.WatchHandler;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/**
 * Kubernetes' verbs for every kind in the catalogue. Each method looks up the kind, and rejects a request that was authorized for another
 * verb or that the kind does not support, by throwing an {@link ApiException}.
 */
public final class Registry {
    private static final GroupResource NAMESPACES = GroupResource.core("namespaces");
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete", "deletecollection");

    /** Subresources whose bodies are passed on and not decoded. */
    private static final Set<String> STREAMS = Set.of("proxy", "exec", "attach", "portforward");

    private final WriteMemoryBudget budget =
            new WriteMemoryBudget(Runtime.getRuntime().maxMemory() / 8, Duration.ofSeconds(15));
    private final ClusterStore store;
    private final Catalogue catalogue;
    private final Clock clock;
    private final List<SubresourceHandler> handlers;
    private final WatchHandler watches;
    private final HistoricalReads past;
    private final GetHandler get;
    private final ListHandler list;
    private final CreateHandler create;
    private final PutHandler replace;
    private final PatchHandler patch;
    private final DeleteHandler delete;
    private final DeleteCollectionHandler deleteCollection;
    private final PodBindingHandler binding;

    /**
     * @param admission in the order in which they run
     * @param hooks give out what is unique
     * @param authorizer asked whether who applies what is not there may create it
     * @param handlers asked before the generic verbs, in order
     */
    public Registry(
            ClusterStore store,
            Catalogue catalogue,
            List<AdmissionPlugin> admission,
            List<AllocatingWriteHook> hooks,
            List<SubresourceHandler> handlers,
            WatchHandler watches,
            HistoricalReads past,
            Authorizer authorizer,
            MetricRegistry metrics,
            Clock clock) {
        this.store = store;
        this.catalogue = catalogue;
        this.clock = clock;

        this.watches = watches;
        StoreCommitter commits = new StoreCommitter(store, catalogue);
        AdmissionChain chain = new AdmissionChain(admission, hooks, metrics);
        ReadBarrier barrier = new ReadBarrier(store);
        this.past = past;
        this.get = new GetHandler(store, barrier, past);
        this.list = new ListHandler(store, barrier, past);
        this.create = new CreateHandler(store, commits, chain, clock);
        UpdateOperation update = new UpdateOperation(store, commits, chain);
        UpsertOperation upsert = new UpsertOperation(store, create, authorizer);
        this.replace = new PutHandler(upsert, update);
        this.patch = new PatchHandler(upsert, update);
        this.delete = new DeleteHandler(store, commits, chain, clock);
        this.deleteCollection = new DeleteCollectionHandler(list, delete);
        this.binding = new PodBindingHandler(catalogue, update, chain, clock);
        List<SubresourceHandler> all = new ArrayList<>(handlers);
        all.addAll(List.of(
                new OfStored("status", this::status),
                new OfStored("scale", new ScaleHandler(catalogue, get, update, chain)::handle),
                new OfStored("binding", this::binding),
                new OfStored(
                        "eviction", new EvictionHandler(store, catalogue, get, update, delete, chain, clock)::handle),
                new OfStored("ephemeralcontainers", new EphemeralContainersHandler(get, update)::handle),
                new OfStored("resize", new PodResizeHandler(get, update)::handle),
                new OfStored("approval", new CsrApprovalHandler(get, update, clock)::handle),
                new OfStored("finalize", new NamespaceFinalizeHandler(update)::handle)));
        this.handlers = List.copyOf(all);
    }

    public ApiResponse list(ApiRequest request, RequestInfo info) {
        return run("list", request, info, call -> read(call, guard -> list.handle(excerpted(call))));
    }

    public ApiResponse watch(ApiRequest request, RequestInfo info) {
        return run(
                "watch",
                request,
                info,
                call -> read(
                        call,
                        guard -> ObjectResponses.warned(
                                call,
                                watches.handle(
                                        call.request(),
                                        call.target(),
                                        excerpted(call).type(),
                                        guard))));
    }

    /** Other resources and other values are served whole, as Kubernetes ignores parameters that it does not know. */
    private static RequestContext excerpted(RequestContext call) {
        return call.request()
                .parameter(NetworkExcerpts.PARAMETER)
                .filter(NetworkExcerpts.NETWORK::equals)
                .flatMap(network -> NetworkExcerpts.of(call.type().resource()))
                .map(type -> call.about(type, call.target()))
                .orElse(call);
    }

    public ApiResponse create(ApiRequest request, RequestInfo info) {
        return run(
                "create",
                request,
                info,
                call -> call.type().exposure() == ResourceExposure.REQUEST ? request(call) : create.handle(call));
    }

    public ApiResponse deleteCollection(ApiRequest request, RequestInfo info) {
        return run("deletecollection", request, info, deleteCollection::handle);
    }

    public ApiResponse get(ApiRequest request, RequestInfo info) {
        return run("get", request, info, call -> read(call, guard -> get.handle(call)));
    }

    public ApiResponse update(ApiRequest request, RequestInfo info) {
        return run("update", request, info, call -> replace.handle(call, Part.MAIN));
    }

    public ApiResponse patch(ApiRequest request, RequestInfo info) {
        return run("patch", request, info, call -> patch.handle(call, Part.MAIN));
    }

    public ApiResponse delete(ApiRequest request, RequestInfo info) {
        return run("delete", request, info, delete::handle);
    }

    /** Any verb on a subresource, by its {@link SubresourceHandler}. */
    public ApiResponse subresource(ApiRequest request, RequestInfo info) {
        return run(info.verb(), request, info, call -> {
            throw ApiErrors.noSuchPath();
        });
    }

    /** The error for a request that has no route: 404 unless the kind has the path, and 405 if it does. */
    public ApiException unrouted(RequestInfo info) {
        return routedType(info).isPresent() ? ApiErrors.methodNotAllowed() : ApiErrors.noSuchPath();
    }

    /** @param stored performs the verb, unless the kind or the subresource has a handler of its own */
    private ApiResponse run(
            String verb, ApiRequest request, RequestInfo info, Function<RequestContext, ApiResponse> stored) {
        ResourceType type = routedType(info).orElseThrow(ApiErrors::noSuchPath);
        requireAuthorizedVerb(verb, info, type);
        Optional<SubresourceHandler> handler = handler(type, info.subresource());
        // a proxied request's parameters are the other server's
        if (HistoricalReads.asked(request) && !info.subresource().equals("proxy")) {
            requirePast(info, handler.isPresent());
            past.requireAccess(request, info);
        }
        RequestInfo target = type.namespaced() || info.namespace().isEmpty() ? info : info.object("", info.name());
        Supplier<ApiResponse> operation = () -> {
            if (handler.isPresent()) {
                return handler.get().handle(request, target, type);
            }
            RequestContext call = RequestContext.of(request, target, type, clock.instant(), catalogue);
            if (target.subresource().isEmpty()) {
                requireSupportedVerb(target, type);
            }
            return stored.apply(call);
        };
        if (!WRITES.contains(verb) || STREAMS.contains(target.subresource())) {
            return operation.get();
        }
        return budget.run(request.body(), largestAffected(target, type), operation);
    }

    /** Empty if the write reads no stored object. */
    private byte[] largestAffected(RequestInfo target, ResourceType type) {
        Optional<StoredObject> object = target.verb().equals("deletecollection")
                ? store.list(type.storageResource(), target.namespace()).objects().stream()
                        .max(Comparator.comparingInt(each -> each.json().length))
                : store.get(new ResourceKey(type.storageResource(), target.namespace(), target.name()));
        return object.map(StoredObject::json).orElse(new byte[0]);
    }

    /** The kind, if it has the path's scope and subresource. */
    private Optional<ResourceType> routedType(RequestInfo info) {
        String subresource = info.subresource();
        return catalogue
                .byResource(info.group(), info.version(), info.resource())
                .filter(type -> info.form() != ResourcePath.Form.UNROUTED
                        && type.exposure() != ResourceExposure.SUBRESOURCE
                        && (subresource.isEmpty() || type.subresources().contains(subresource))
                        && (type.namespaced()
                                ? subresource.isEmpty() || !info.namespace().isEmpty()
                                : info.namespace().isEmpty() || type.resource().equals(NAMESPACES)));
    }

    /** A handler must do only what the request was authorized for. Below {@code /watch/}, for one, every method is authorized as a watch. */
    private static void requireAuthorizedVerb(String verb, RequestInfo info, ResourceType type) {
        String subresource = info.subresource();
        boolean declared = subresource.isEmpty()
                || subresource.equals("proxy")
                || SubresourceDiscoveryInfo.of(type, subresource).verbs().contains(verb);
        if (!declared || !info.verb().equals(verb)) {
            throw ApiErrors.methodNotAllowed();
        }
    }

    private static void requireSupportedVerb(RequestInfo info, ResourceType type) {
        String verb = info.verb();
        if (!type.verbs().contains(verb)) {
            throw ApiErrors.methodNotAllowed();
        }
        if (type.namespaced() && info.namespace().isEmpty() && !verb.equals("list") && !verb.equals("watch")) {
            throw info.name().isEmpty() ? ApiErrors.methodNotAllowed() : ApiErrors.noSuchPath();
        }
    }

    /** Whoever asks for the past must not be given the present, or change it. */
    private static void requirePast(RequestInfo target, boolean ownHandler) {
        if (target.verb().equals("watch")) {
            throw ApiException.badRequest(
                    "asOf cannot be watched: list with asOf, then watch from that list's resourceVersion");
        }
        if (!target.verb().equals("get") && !target.verb().equals("list")) {
            throw ApiException.badRequest("asOf is supported only for get and list");
        }
        if (ownHandler && !target.subresource().equals("status")) {
            String what = target.resource() + (target.subresource().isEmpty() ? "" : "/" + target.subresource());
            throw ApiException.badRequest("asOf: " + what + " has no history; only stored objects do");
        }
    }

    private Optional<SubresourceHandler> handler(ResourceType type, String subresource) {
        for (SubresourceHandler handler : handlers) {
            if (handler.handles(type, subresource)) {
                return Optional.of(handler);
            }
        }
        return Optional.empty();
    }

    /** Whether this is a read of one small object whose newest state is in memory now. Never blocks. */
    public boolean isAtHand(RequestInfo target) {
        if (!target.resourceRequest()
                || !target.verb().equals("get")
                || !target.subresource().isEmpty()) {
            return false;
        }
        return catalogue
                .byResource(target.group(), target.version(), target.resource())
                .filter(type -> !StoredToServedConverter.isReadTogether(type)
                        && handler(type, "").isEmpty())
                .filter(type -> get.isAtHand(new ResourceKey(
                        type.storageResource(), type.namespaced() ? target.namespace() : "", target.name())))
                .isPresent();
    }

    /** The HTTP methods that the path serves, for the Allow header; empty if the kind is unknown. */
    public List<String> methods(RequestInfo target) {
        return catalogue
                .byResource(target.group(), target.version(), target.resource())
                .map(type -> AllowedMethods.of(type, target))
                .orElse(List.of());
    }

    /** A follower authorizes a read and then catches up with the leader. By then the namespace may be another team's. */
    private ApiResponse read(RequestContext call, Function<AccessPeriodGuard, ApiResponse> verb) {
        AccessPeriodGuard guard = past.guard(call.request(), call.target(), call.type());
        ApiResponse response = verb.apply(guard);
        if (guard.isOutlived()) {
            response.body().drop();
            throw ApiException.tryAgain(
                    Reason.SERVICE_UNAVAILABLE, "the namespace was recreated during the request; try again", 1, "");
        }
        return response;
    }

    /** What is asked and forgotten, and no handler answers. */
    private ApiResponse request(RequestContext call) {
        if (call.type().kind().equals("Binding")) {
            return binding.create(call);
        }
        throw ApiErrors.noSuchPath();
    }

    /** A subresource that reads or changes the stored object, of every kind that declares it. */
    private final class OfStored implements SubresourceHandler {
        private final String name;
        private final Function<RequestContext, ApiResponse> verbs;

        OfStored(String name, Function<RequestContext, ApiResponse> verbs) {
            this.name = name;
            this.verbs = verbs;
        }

        @Override
        public boolean handles(ResourceType type, String subresource) {
            return subresource.equals(name) && type.subresources().contains(name);
        }

        @Override
        public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
            return verbs.apply(RequestContext.of(request, target, type, clock.instant(), catalogue));
        }
    }

    private ApiResponse status(RequestContext call) {
        return switch (call.target().verb()) {
            case "get" -> read(call, guard -> get.handle(call));
            case "update" -> replace.handle(call, Part.STATUS);
            case "patch" -> patch.handle(call, Part.STATUS);
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    private ApiResponse binding(RequestContext call) {
        if (!call.target().verb().equals("create")) {
            throw ApiErrors.methodNotAllowed();
        }
        return binding.handle(call);
    }
}
