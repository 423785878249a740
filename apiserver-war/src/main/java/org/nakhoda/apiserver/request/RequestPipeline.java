package org.nakhoda.apiserver.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import org.nakhoda.apiserver.security.authz.Impersonator;
import org.nakhoda.db.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one way of every request, over HTTP or within the VM: authenticate (and become whoever is
 * impersonated), audit, count, send on to the leading master what only that
 * may do, limit, authorize, route. Whatever goes wrong on it is answered with a {@code Status}; nothing is thrown at the caller.
 */
public final class RequestPipeline implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RequestPipeline.class);
    private static final String GET = "GET";
    /** What documents such as discovery serve: a HEAD is a GET whose body HTTP leaves out. */
    private static final List<String> READING = List.of(GET, "HEAD");

    private final AuthenticatorChain authentication;
    private final Authorizer authorizer;
    private final Audit audit;
    private final LeaderForwarding forwarding;
    private final FlowControl flowControl;
    private final RequestObserver observer;
    private final List<Route> routes;
    private final ResourceRequestHandler resources;
    private final ErrorResponseWriter refusals;

    /** @param refusals the form in which a client is told of a refusal */
    public RequestPipeline(
            AuthenticatorChain authentication,
            Authorizer authorizer,
            Audit audit,
            LeaderForwarding forwarding,
            FlowControl flowControl,
            RequestObserver observer,
            List<Route> routes,
            ResourceRequestHandler resources,
            ErrorResponseWriter refusals) {
        this.authentication = authentication;
        this.authorizer = authorizer;
        this.audit = audit;
        this.forwarding = forwarding;
        this.flowControl = flowControl;
        this.observer = observer;
        this.routes = List.copyOf(routes);
        this.resources = resources;
        this.refusals = refusals;
    }

    /** Answers a request. Blocks while a write waits for its commit; never throws. */
    @Override
    public ApiResponse handle(ApiRequest arrived) {
        return handle(arrived, RequestInfo.of(arrived), null);
    }

    /**
     * Answers a GET of one small object where nothing has to be waited for: no revision, no leader, no seat, no disk.
     *
     * @return empty for any other request, of which nothing was done, counted or audited
     */
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        RequestInfo target = RequestInfo.of(request);
        if (request.credentials().impersonated() != null
                || !request.parameter("resourceVersion").orElse("0").equals("0")
                || request.query().containsKey("asOf")
                || !resources.isAtHand(target)
                || authentication.mayWait(request.credentials())
                || audit.mayBlock(request, target)) {
            return Optional.empty();
        }
        UserInfo caller;
        try {
            caller = authenticate(request);
        } catch (ApiException refusedAgainLater) {
            return Optional.empty();
        }
        FlowControl.Flow flow = flowControl.flow(request, target, caller);
        return flow.tryEnter().map(permit -> {
            try (permit) {
                // memory was current after the request had come: to ask for that again might mean to wait
                return handle(request.ofAnyRevision().withCaller(caller), target, flow);
            }
        });
    }

    /** @param seated the flow in which the request has its place already; null if it has none */
    private ApiResponse handle(ApiRequest arrived, RequestInfo target, FlowControl.Flow seated) {
        long start = System.nanoTime();
        AuditTrail trail = arrived.audit() == AuditTrail.NONE ? audit.begin(arrived, target) : arrived.audit();
        ApiRequest request = arrived.withAudit(trail);
        UserInfo caller = request.caller();
        ApiResponse response;
        FlowControl.Flow flow = FlowControl.Flow.UNLIMITED;
        observer.started(target);
        try {
            caller = authenticate(request);
            trail.authenticated(caller);
            caller = actingAs(caller, request, target);
            ApiRequest known = caller == request.caller() ? request : request.withCaller(caller);
            // what a part of this process asks for is done here or not at all
            boolean own = request.caller() != null;
            response = own ? null : forwarding.instead(known, target).orElse(null);
            if (seated != null) {
                flow = seated;
                response = answer(known, target, FlowControl.Flow.UNLIMITED);
            } else if (response == null) {
                flow = flowControl.flow(known, target, caller);
                response = own ? answer(known, target, flow) : answerOrForward(known, target, flow);
            }
        } catch (Exception | StackOverflowError e) {
            response = refusal(e, request, target);
        }
        response = trail.answered(response).with(flow.headers());
        int status = response.status();
        observer.answered(request, target, caller, status, System.nanoTime() - start);
        Optional<Body> lasting = ObservedStream.of(response.body(), () -> {
            if (target.longRunning()) {
                observer.ended(target, status);
            }
            trail.ended();
        });
        if (lasting.isPresent()) {
            return new ApiResponse(status, response.headers(), lasting.get());
        }
        if (target.longRunning()) {
            observer.ended(target, status);
        }
        return response;
    }

    private ApiResponse answer(ApiRequest request, RequestInfo target, FlowControl.Flow flow) {
        try (FlowControl.Permit permit = flow.enter(target, request.caller())) {
            authorize(request, target);
            return route(request, target);
        }
    }

    /** This master may cease to lead while it works on a write. */
    private ApiResponse answerOrForward(ApiRequest request, RequestInfo target, FlowControl.Flow flow) {
        try {
            return answer(request, target, flow);
        } catch (StoreException e) {
            return forwarding.after(e, request, target).orElseThrow(() -> e);
        }
    }

    private UserInfo authenticate(ApiRequest request) {
        return request.caller() != null
                ? request.caller()
                : authentication.authenticate(request.credentials(), request.path());
    }

    /** Somebody else, if the caller asks for that and may; see {@link Impersonator}. */
    private UserInfo actingAs(UserInfo caller, ApiRequest request, RequestInfo target) {
        UserInfo wanted = request.credentials().impersonated();
        if (wanted == null) {
            return caller;
        }
        Impersonator impersonator = new Impersonator(request.audit().ofImpersonation(authorizer));
        UserInfo other = impersonator.become(wanted, attributes(caller, request, target));
        request.audit().actsAs(other);
        return other;
    }

    private void authorize(ApiRequest request, RequestInfo target) {
        ForbiddenMessage.unlessAllowed(
                request.audit().ofRequest(authorizer), attributes(request.caller(), request, target));
    }

    private static Attributes attributes(UserInfo caller, ApiRequest request, RequestInfo target) {
        return target.resourceRequest()
                ? target.attributes(request.withCaller(caller))
                : target.attributes(caller, request.pathText());
    }

    private ApiResponse route(ApiRequest request, RequestInfo target) {
        if (target.resourceRequest()) {
            return resources.handle(request, target);
        }
        ApiRequest asked = request.method().equals("HEAD") ? request.withMethod(GET) : request;
        for (Route route : routes) {
            if (route.matches(asked)) {
                return route.handle(asked);
            }
        }
        throw isDocument(request) ? ApiErrors.methodNotAllowed() : ApiErrors.noSuchPath();
    }

    private boolean isDocument(ApiRequest request) {
        ApiRequest read = request.withMethod(GET);
        return routes.stream().anyMatch(route -> route.matches(read));
    }

    private ApiResponse refusal(Throwable fault, ApiRequest request, RequestInfo target) {
        ApiException refusal;
        if (fault instanceof ApiException e) {
            refusal = e;
        } else if (fault instanceof StoreException e) {
            refusal = ApiErrors.of(e);
        } else {
            LOG.error("{} {} failed", request.method(), request.pathText(), fault);
            request.audit().panicked();
            refusal = ApiErrors.internal();
        }
        return new ApiResponse(refusal.code(), headers(refusal, target), refusals.of(request, refusal));
    }

    private Map<String, String> headers(ApiException refusal, RequestInfo target) {
        if (refusal.retryAfterSeconds() > 0) {
            return Map.of("Retry-After", Integer.toString(refusal.retryAfterSeconds()));
        }
        if (refusal.reason() == Reason.METHOD_NOT_ALLOWED) {
            List<String> methods = target.resourceRequest() ? resources.methods(target) : READING;
            return Map.of("Allow", String.join(", ", methods));
        }
        return Map.of();
    }
}
