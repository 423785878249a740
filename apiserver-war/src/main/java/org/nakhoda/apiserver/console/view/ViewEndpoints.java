package org.nakhoda.apiserver.console.view;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.monitoring.resourcemetrics.ResourceMetricsScraper;
import org.nakhoda.apiserver.registry.watch.ReadBarrier;
import org.nakhoda.apiserver.registry.watch.WatchHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.LeaderForwarding;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.transport.websocket.WebSocketResponses;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/**
 * {@code GET /nakhoda/views/NAME}. Everybody who is authenticated may ask: an answer has only what its caller may list. With
 * {@code watch=true} it comes again whenever it has changed, as lines or as the messages of a WebSocket.
 */
public final class ViewEndpoints {
    /** What nobody has asked for during one to two of these is let go. */
    private static final Duration KEPT = Duration.ofMinutes(2);

    /** Rows may take this part of the heap, and facts as much. */
    private static final int PART_OF_HEAP = 12;

    private static final int LIVE_OF_A_USER = 64;

    private final ClusterStore store;
    private final Catalogue catalogue;
    private final AuthenticatorChain authentication;
    private final Authorizer authorizer;
    private final Clock clock;
    private final ScheduledExecutorService timer;
    private final ExecutorService executor;
    private final ObjectSummaryCache<ObjectSummary> facts;
    private final Map<String, View> views = new TreeMap<>();
    private final Map<String, Integer> liveByUser = new ConcurrentHashMap<>();

    /**
     * @param api answers for kinds that are not in the store
     * @param forwarding reaches the leading master, which alone has {@code usage}
     */
    public ViewEndpoints(
            ClusterStore store,
            Catalogue catalogue,
            AuthenticatorChain authentication,
            Authorizer authorizer,
            ApiRouter api,
            Clock clock,
            ScheduledExecutorService timer,
            ExecutorService executor,
            LeaderForwarding forwarding,
            ResourceMetricsScraper usage,
            Settings settings) {
        this.store = store;
        this.catalogue = catalogue;
        this.authentication = authentication;
        this.authorizer = authorizer;
        this.clock = clock;
        this.timer = timer;
        this.executor = executor;
        long capacity = Runtime.getRuntime().maxMemory() / PART_OF_HEAP;
        this.facts = new ObjectSummaryCache<>(timer, KEPT, capacity, ObjectSummary::weight);
        SubrequestClient errands = new SubrequestClient(api, forwarding);
        ObjectSummaryCache<TableRow> rows = new ObjectSummaryCache<>(timer, KEPT, capacity, TableRow::weight);
        views.put("rows", new RowsView(catalogue, rows, new VirtualResourceRows(catalogue, errands)));
        views.put("access", new AccessibleNamespacesView());
        views.put("overview", new OverviewView());
        views.put("search", new SearchView());
        views.put("related", new RelatedObjectsView(catalogue));
        views.put("usage", new UsageView(usage, errands));
        views.put("masters", new JoinAndEncryptionView(store, settings));
    }

    public List<String> paths() {
        return views.keySet().stream().map(name -> "/nakhoda/views/" + name).toList();
    }

    public ApiResponse view(ApiRequest request, String name) {
        View view = views.get(name);
        if (view == null) {
            throw ApiException.of(
                    Reason.NOT_FOUND, "unknown view; available views: " + String.join(", ", views.keySet()));
        }
        new ReadBarrier(store).awaitNewest();
        if (request.flag("watch")) {
            return WebSocketResponses.ofWatch(request, () -> live(request, view));
        }
        return ApiResponse.json(200, view.of(new ViewParameters(request), look(request)))
                .with(Map.of("Cache-Control", "no-store"));
    }

    private AuthorizedStoreView look(ApiRequest request) {
        return new AuthorizedStoreView(store, catalogue, authorizer, facts, request.caller(), clock.instant());
    }

    /** A live view ends with its token or certificate. The console ends those of its sessions. */
    private AuthorizedStoreView lookIfStillAuthenticated(ApiRequest request) {
        Credentials shown = request.credentials();
        if (shown.bearerToken() != null || shown.clientCertificate() != null) {
            authentication.authenticate(shown, request.path());
        }
        return look(request);
    }

    /** The view as a stream, in the form of a watch. */
    private ApiResponse live(ApiRequest request, View view) {
        String user = request.caller().name();
        Runnable release = () -> liveByUser.computeIfPresent(user, (name, open) -> open == 1 ? null : open - 1);
        int open = liveByUser.merge(user, 1, Integer::sum);
        try {
            if (open > LIVE_OF_A_USER) {
                throw ApiException.tryAgain(
                        Reason.TOO_MANY_REQUESTS,
                        "a user may have " + LIVE_OF_A_USER + " live views at a time; close some of the console's tabs",
                        FlowControl.RETRY_AFTER_SECONDS,
                        "");
            }
            ViewParameters asked = new ViewParameters(request);
            LiveView source = new LiveView(
                    () -> lookIfStillAuthenticated(request),
                    look -> view.of(asked, look),
                    WatchHandler.timeout(request),
                    timer,
                    executor,
                    release);
            return new ApiResponse(200, Map.of(), new ApiResponse.Body.Frames(ApiResponse.JSON, source));
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }
}
