package org.nakhoda.apiserver.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.metrics.MetricsKinds;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.ha.masters.MasterJoinHandler;
import org.nakhoda.apiserver.monitoring.resourcemetrics.ResourceMetricsScraper;
import org.nakhoda.apiserver.proxy.AgentDialer;
import org.nakhoda.apiserver.proxy.PodLogsHandler;
import org.nakhoda.apiserver.proxy.PodStreamsHandler;
import org.nakhoda.apiserver.proxy.ProxySubresourceHandler;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.registry.ComponentStatusHandler;
import org.nakhoda.apiserver.registry.ConnectRequestAdmission;
import org.nakhoda.apiserver.registry.MasterResourceHandler;
import org.nakhoda.apiserver.registry.ReviewHandler;
import org.nakhoda.apiserver.registry.SchedulingExplanationHandler;
import org.nakhoda.apiserver.registry.VirtualResourceHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.ServiceAccountTokenAuthenticator;
import org.nakhoda.apiserver.security.authz.AccessReviewHandler;
import org.nakhoda.apiserver.security.serviceaccount.IdentityReviewHandler;
import org.nakhoda.apiserver.security.serviceaccount.TokenRequestHandler;
import org.nakhoda.db.store.ClusterStore;

/** What is answered by somebody else than the generic verbs, put together piece by piece. */
final class SubresourceHandlersBuilder {
    private final Catalogue catalogue;
    private final List<SubresourceHandler> handlers = new ArrayList<>();

    SubresourceHandlersBuilder(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** @param audiences for whom tokens are good that name nobody */
    SubresourceHandlersBuilder reviews(
            AccessReviewHandler access,
            ServiceAccountTokenAuthenticator tokens,
            Authenticator idTokens,
            List<String> audiences) {
        IdentityReviewHandler identity = new IdentityReviewHandler(tokens, idTokens, audiences);
        handlers.add(new ReviewHandler(
                (type, sub) -> access.handles(type.group(), type.resource().resource()),
                type -> type,
                (target, question, caller) -> access.answer(target.resource(), target.namespace(), question, caller)));
        handlers.add(new ReviewHandler(
                (type, sub) -> identity.handles(type.group(), type.resource().resource()),
                type -> type,
                (target, question, caller) -> identity.answer(target.resource(), question, caller)));
        return this;
    }

    SubresourceHandlersBuilder tokens(TokenRequestHandler requests, List<AdmissionPlugin> admission) {
        ResourceType tokenRequest = kind("authentication.k8s.io", "TokenRequest");
        handlers.add(new ReviewHandler(
                (type, sub) -> is(type, "serviceaccounts", sub, "token"),
                type -> tokenRequest,
                (target, question, caller) -> requests.issue(target.namespace(), target.name(), question, caller),
                admission));
        return this;
    }

    SubresourceHandlersBuilder masters(ClusterStore store, MasterJoinHandler joins, Consumer<String> removed) {
        ResourceType join = kind(MasterKind.GROUP, "MasterJoin");
        handlers.add(new ComponentStatusHandler(store));
        handlers.add(new MasterResourceHandler(store, removed));
        handlers.add(new ReviewHandler(
                (type, sub) -> type.resource().equals(MasterKind.RESOURCE) && sub.equals("join"),
                type -> join,
                (target, question, caller) -> joins.admit(target.name(), question)));
        return this;
    }

    SubresourceHandlersBuilder nodes(
            ClusterStore store,
            AgentDialer dialer,
            ProxySubresourceHandler proxied,
            ConnectRequestAdmission connecting) {
        PodLogsHandler logs = new PodLogsHandler(store, dialer);
        handlers.add(new Handler(
                "pods", "log", (request, target, type) -> logs.answer(request, target.namespace(), target.name())));
        PodStreamsHandler streams = new PodStreamsHandler(store, dialer);
        for (String stream : PodStreamsHandler.SUBRESOURCES) {
            handlers.add(new Handler("pods", stream, (request, target, type) -> {
                connecting.admit(request, target, type);
                return streams.answer(request, target);
            }));
        }
        for (String resource : List.of("nodes", "pods", "services")) {
            handlers.add(new Handler(resource, "proxy", (request, target, type) -> {
                connecting.admit(request, target, type);
                return StreamingHttpProxy.pass(request, proxied.passage(request, target));
            }));
        }
        return this;
    }

    SubresourceHandlersBuilder scheduling(ClusterStore store) {
        handlers.add(new SchedulingExplanationHandler(store, kind(MasterKind.GROUP, PodSchedulingKind.KIND)));
        return this;
    }

    SubresourceHandlersBuilder usage(ClusterStore store, ResourceMetricsScraper usage) {
        handlers.add(new VirtualResourceHandler(MetricsKinds.GROUP, store, usage.objects()));
        return this;
    }

    List<SubresourceHandler> all() {
        return List.copyOf(handlers);
    }

    private ResourceType kind(String group, String kind) {
        return catalogue
                .byKind(group, "v1", kind)
                .orElseThrow(() -> new IllegalStateException("the catalogue has no " + kind));
    }

    private static boolean is(ResourceType type, String resource, String subresource, String wanted) {
        return subresource.equals(wanted)
                && type.group().isEmpty()
                && type.resource().resource().equals(resource);
    }

    /** A subresource of the core group that somebody else than the registry answers. */
    private record Handler(String resource, String subresource, Answer answer) implements SubresourceHandler {
        interface Answer {
            ApiResponse of(ApiRequest request, RequestInfo target, ResourceType type);
        }

        @Override
        public boolean handles(ResourceType type, String asked) {
            return is(type, resource, asked, subresource);
        }

        @Override
        public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
            return answer.of(request, target, type);
        }
    }
}
