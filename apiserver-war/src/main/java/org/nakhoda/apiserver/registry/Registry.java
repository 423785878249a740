package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceExposure;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Subresource;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.WriteHook;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.registry.watch.WatchGuard;
import org.nakhoda.apiserver.registry.watch.WatchHandler;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.ResourceRequestHandler;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.request.representation.StoredShape;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;

/** Finds the kind that a request is about and hands over to the verb. */
public final class Registry implements ResourceRequestHandler {
    private static final GroupResource NAMESPACES = GroupResource.core("namespaces");
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete", "deletecollection");

    /** Subresources whose bodies are passed on and not decoded. */
    private static final Set<String> STREAMS = Set.of("proxy", "exec", "attach", "portforward");

    private final WriteBudget budget = new WriteBudget(Runtime.getRuntime().maxMemory() / 8, Duration.ofSeconds(15));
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
            List<WriteHook> hooks,
            List<SubresourceHandler> handlers,
            WatchHandler watches,
            HistoricalReads past,
            Authorizer authorizer,
            Clock clock) {
        this.store = store;
        this.catalogue = catalogue;
        this.clock = clock;

        this.watches = watches;
        StoreCommitter commits = new StoreCommitter(store, catalogue);
        AdmissionChain chain = new AdmissionChain(admission, hooks);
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

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target) {
        ResourceType type = catalogue
                .byResource(target.group(), target.version(), target.resource())
                .filter(found -> found.exposure() != ResourceExposure.SUBRESOURCE)
                .orElseThrow(ApiErrors::noSuchPath);
        requireRoute(request, target, type);
        Optional<SubresourceHandler> handler = handler(type, target.subresource());
        // what is passed on has parameters of its own
        if (HistoricalReads.asked(request) && !target.subresource().equals("proxy")) {
            requirePast(target, handler.isPresent());
            past.requireAccess(request, target);
        }
        if (!type.namespaced() && !target.namespace().isEmpty()) {
            target = target.object("", target.name());
        }
        RequestInfo resolved = target;
        if (!WRITES.contains(target.verb()) || STREAMS.contains(target.subresource())) {
            return dispatch(request, resolved, type, handler);
        }
        return budget.run(
                request.body(), largestAffected(target, type), () -> dispatch(request, resolved, type, handler));
    }

    /** Empty if the write reads no stored object. */
    private byte[] largestAffected(RequestInfo target, ResourceType type) {
        Optional<StoredObject> object = target.verb().equals("deletecollection")
                ? store.list(type.storageResource(), target.namespace()).objects().stream()
                        .max(Comparator.comparingInt(each -> each.json().length))
                : store.get(new ResourceKey(type.storageResource(), target.namespace(), target.name()));
        return object.map(StoredObject::json).orElse(new byte[0]);
    }

    private ApiResponse dispatch(
            ApiRequest request, RequestInfo target, ResourceType type, Optional<SubresourceHandler> handler) {
        if (handler.isPresent()) {
            return handler.get().handle(request, target, type);
        }
        if (!target.subresource().isEmpty()) {
            throw ApiErrors.noSuchPath();
        }
        return main(RequestContext.of(request, target, type, clock.instant(), catalogue));
    }

    /** Rejects what is not declared before any handler sees it: a handler must do only what the request was authorized for. */
    private static void requireRoute(ApiRequest request, RequestInfo target, ResourceType type) {
        String subresource = target.subresource();
        boolean scoped = type.namespaced()
                ? subresource.isEmpty() || !target.namespace().isEmpty()
                : target.namespace().isEmpty() || type.resource().equals(NAMESPACES);
        if (target.form() == ResourcePath.Form.UNROUTED
                || !scoped
                || (!subresource.isEmpty() && !type.subresources().contains(subresource))) {
            throw ApiErrors.noSuchPath();
        }
        boolean allowed = subresource.isEmpty()
                ? !(target.verb().equals("create") && !target.name().isEmpty())
                : subresource.equals("proxy")
                        || Subresource.of(type, subresource).verbs().contains(target.verb());
        if (!allowed
                || (target.watch()
                        && !request.method().equals("GET")
                        && !request.method().equals("HEAD"))) {
            throw ApiErrors.methodNotAllowed();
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

    @Override
    public boolean isAtHand(RequestInfo target) {
        if (!target.resourceRequest()
                || !target.verb().equals("get")
                || !target.subresource().isEmpty()) {
            return false;
        }
        return catalogue
                .byResource(target.group(), target.version(), target.resource())
                .filter(type ->
                        !StoredShape.isReadTogether(type) && handler(type, "").isEmpty())
                .filter(type -> get.isAtHand(new ResourceKey(
                        type.storageResource(), type.namespaced() ? target.namespace() : "", target.name())))
                .isPresent();
    }

    @Override
    public List<String> methods(RequestInfo target) {
        return catalogue
                .byResource(target.group(), target.version(), target.resource())
                .map(type -> AllowedMethods.of(type, target))
                .orElse(List.of());
    }

    private ApiResponse main(RequestContext call) {
        RequestInfo target = call.target();
        String verb = target.verb();
        boolean collectionVerb =
                verb.equals("create") || verb.equals("list") || verb.equals("watch") || verb.equals("deletecollection");
        if (!call.type().verbs().contains(verb)
                || !collectionVerb && target.name().isEmpty()) {
            throw ApiErrors.methodNotAllowed();
        }
        if (call.type().namespaced() && target.namespace().isEmpty() && !verb.equals("list") && !verb.equals("watch")) {
            throw collectionVerb ? ApiErrors.methodNotAllowed() : ApiErrors.noSuchPath();
        }
        return switch (verb) {
            case "get" -> read(call, guard -> get.handle(call));
            case "list" -> read(call, guard -> list.handle(call));
            case "watch" ->
                read(
                        call,
                        guard -> ObjectResponses.warned(
                                call, watches.handle(call.request(), target, call.type(), guard)));
            case "create" -> call.type().exposure() == ResourceExposure.REQUEST ? request(call) : create.handle(call);
            case "update" -> replace.handle(call, Part.MAIN);
            case "patch" -> patch.handle(call, Part.MAIN);
            case "delete" -> delete.handle(call);
            case "deletecollection" -> deleteCollection.handle(call);
            default -> throw ApiErrors.methodNotAllowed();
        };
    }

    /** A follower authorizes a read and then catches up with the leader. By then the namespace may be another team's. */
    private ApiResponse read(RequestContext call, Function<WatchGuard, ApiResponse> verb) {
        WatchGuard guard = past.guard(call.request(), call.target(), call.type());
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
