package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ExtendedUriInfo;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;

/** What the filters have found out about one request. It is a property of the JAX-RS request, and is used by one thread. */
public final class RequestState {
    private static final String PROPERTY = RequestState.class.getName();

    /** Which of {@link ApiRouter}'s methods was called. */
    public enum Mode {
        BLOCKING,
        QUEUEING,
        FORWARDED,
        NON_BLOCKING,
        MATCH_ONLY
    }

    final Mode mode;
    final ApiRequest received;
    private final ExtendedUriInfo matched;

    /** Filters replace it, to add the caller for example. */
    ApiRequest request;

    Optional<ResourcePath> resourcePath = Optional.empty();

    // each of the following is unset until its filter has run
    RequestInfo info;
    UnaryOperator<ApiResponse> browserResponse;
    boolean enteredApi;

    boolean forwardable;
    boolean admitted;
    FlowControl.Flow flow;
    FlowControl.Permit seat;
    FlowControl.Ticket ticket;
    long startNanos = System.nanoTime();

    private ApiResponse response;

    private RequestState(ApiRequest request, Mode mode, ExtendedUriInfo matched) {
        this.received = request;
        this.request = request;
        this.mode = mode;
        this.matched = matched;
    }

    public static RequestState attach(ContainerRequest container, ApiRequest request, Mode mode) {
        RequestState state = new RequestState(request, mode, container.getUriInfo());
        container.setProperty(PROPERTY, state);
        container.setSecurityContext(new CallerSecurityContext(state));
        return state;
    }

    public static RequestState of(ContainerRequestContext context) {
        return (RequestState) context.getProperty(PROPERTY);
    }

    public ApiRequest request() {
        return request;
    }

    /** Null until the first request filter has run. */
    public RequestInfo info() {
        return info;
    }

    public Optional<ResourcePath> resourcePath() {
        return resourcePath;
    }

    public boolean isConsole() {
        return ConsoleBackend.owns(request.path());
    }

    /** False for the console's requests, and for a browser's request that was rejected as cross-site. */
    public boolean hasEnteredApi() {
        return enteredApi;
    }

    /** Whether this master has tried to handle the request itself, and may forward it to the leader instead. */
    public boolean mayStillBeForwarded() {
        return forwardable && flow != null;
    }

    /** The value of a variable in the matched templates; null if there is none of this name. */
    String pathParameter(String name) {
        String value = matched.getPathParameters(false).getFirst(name);
        return value == null ? null : CanonicalRoutingPath.decode(value);
    }

    /** Null if routing has failed. */
    ResourceMethod resourceMethod() {
        return matched.getMatchedResourceMethod();
    }

    /** The HTTP methods of the matched path, without those that Jersey adds. */
    public List<String> declaredMethods() {
        return matched.getMatchedRuntimeResources().get(0).getResourceMethods().stream()
                .filter(method -> !method.isExtended())
                .map(ResourceMethod::getHttpMethod)
                .sorted()
                .toList();
    }

    /** Present if the request was queued for a seat. */
    public Optional<QueuePlace> queuePlace() {
        return Optional.ofNullable(ticket).map(held -> new QueuePlace(flow, held, startNanos));
    }

    /** All that a queued request keeps of its state, which would hold on to Jersey's routing context. */
    public record QueuePlace(FlowControl.Flow flow, FlowControl.Ticket ticket, long startNanos) {}

    /** Takes over the place of a request that was queued. */
    public void resume(QueuePlace queued) {
        flow = queued.flow;
        ticket = queued.ticket;
        startNanos = queued.startNanos;
    }

    /** Idempotent. */
    public void releaseSeat() {
        FlowControl.Permit held = seat;
        seat = null;
        if (held != null) {
            held.close();
        }
    }

    public void complete(ApiResponse finalResponse) {
        response = finalResponse;
    }

    /** Empty if the request was only matched, or has to be repeated on a thread that may block. */
    public Optional<ApiResponse> response() {
        return Optional.ofNullable(response);
    }
}
