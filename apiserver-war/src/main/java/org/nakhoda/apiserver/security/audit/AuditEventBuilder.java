package org.nakhoda.apiserver.security.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the events of one request: one tree that grows, and is sent at each stage.
 *
 * <pre>
 * RequestReceived ─┬─> ResponseComplete or Panic
 *                  └─> ResponseStarted ─> ResponseComplete   (what may last)
 * ResponseStarted                                            (nobody was authenticated)
 * </pre>
 */
final class AuditEventBuilder implements AuditTrail {

    private static final Set<String> WITH_BODY = Set.of("create", "update", "patch", "delete", "deletecollection");

    private final AuditPolicy policy;
    private final AuditDispatcher backends;
    private final Clock clock;
    private final ApiRequest request;
    private final RequestInfo target;
    private final Instant arrival;
    private final Map<String, String> annotations = new ConcurrentSkipListMap<>();

    /** Whether the last event is still to come. It also hands the fields below to the thread that ends the answer. */
    private final AtomicBoolean lasting = new AtomicBoolean();

    private AuditDecision treatment = AuditDecision.NONE;
    private ObjectNode event;
    private String impersonationVerb = "";
    private boolean authenticated;
    private boolean panicked;

    AuditEventBuilder(
            AuditPolicy policy, AuditDispatcher backends, Clock clock, ApiRequest request, RequestInfo target) {
        this.policy = policy;
        this.backends = backends;
        this.clock = clock;
        this.request = request;
        this.target = target;
        this.arrival = clock.instant();
    }

    @Override
    public void authenticated(UserInfo caller) {
        authenticated = true;
        decide(caller);
        emit(AuditStage.REQUEST_RECEIVED, backends::recordOrRefuse);
    }

    private void decide(UserInfo caller) {
        treatment = policy.of(caller, request, target);
        backends.decided(treatment.level());
        if (kept()) {
            event = AuditEventFields.ofArrival(treatment.level(), caller, request, target, arrival);
        }
    }

    @Override
    public boolean kept() {
        return treatment.level() != AuditLevel.NONE;
    }

    /** The last verb that is asked for is that of the right which sufficed. */
    @Override
    public Authorizer ofImpersonation(Authorizer authorizer) {
        return asked -> {
            impersonationVerb = asked.verb();
            return authorizer.authorize(asked);
        };
    }

    @Override
    public void actsAs(UserInfo other) {
        if (kept()) {
            event.set("impersonatedUser", AuditEventFields.user(other));
            if (impersonationVerb.startsWith("impersonate:")) {
                event.putObject("authenticationMetadata").put("impersonationConstraint", impersonationVerb);
            }
        }
    }

    @Override
    public void annotate(String key, String value) {
        annotations.putIfAbsent(key, value);
    }

    @Override
    public void annotateContent(String key, String value) {
        if (treatment.level().includes(AuditLevel.REQUEST)) {
            annotate(key, value);
        }
    }

    @Override
    public void panicked() {
        panicked = true;
    }

    @Override
    public ApiResponse answered(ApiResponse response) {
        if (!authenticated) {
            decide(null);
        }
        if (!kept()) {
            return response;
        }
        noteRequest();
        Body body = noteAnswer(response);
        if (panicked) {
            emit(AuditStage.PANIC, backends::record);
        } else if (!authenticated) {
            emit(AuditStage.RESPONSE_STARTED, backends::record);
        } else if (target.longRunning() || response.status() == ApiResponse.SWITCHING) {
            emit(AuditStage.RESPONSE_STARTED, backends::record);
            body = completedAtItsEnd(body);
        } else {
            emit(AuditStage.RESPONSE_COMPLETE, backends::record);
        }
        return new ApiResponse(response.status(), response.headers(), body);
    }

    /** Who may not write has no body read: it would be a way for anybody to fill the log. */
    private void noteRequest() {
        boolean whole = treatment.level().includes(AuditLevel.REQUEST);
        boolean object = target.verb().equals("create") || target.verb().equals("update");
        if (hasObjects()
                && WITH_BODY.contains(target.verb())
                && (whole || object)
                && ALLOW.equals(annotations.get(DECISION))) {
            JsonNode sent = AuditEventBodies.sent(request);
            if (object) {
                AuditEventFields.refer(event, sent);
            }
            if (whole) {
                keep("requestObject", sent);
            }
        }
    }

    private Body noteAnswer(ApiResponse response) {
        boolean whole = treatment.level().includes(AuditLevel.REQUEST_RESPONSE) && hasObjects();
        boolean mayBeStatus = response.status() >= 400 || target.verb().equals("delete");
        Body body = whole ? AuditEventBodies.atHand(response.body()) : response.body();
        JsonNode answer = whole || mayBeStatus ? AuditEventBodies.answered(body) : MissingNode.getInstance();
        event.set("responseStatus", AuditEventFields.status(response.status(), answer));
        if (whole) {
            keep("responseObject", answer);
            if (AuditEventBodies.tooLarge(body)) {
                annotate("audit.k8s.io/truncated", "true");
            }
        }
        return body;
    }

    private boolean hasObjects() {
        return target.resourceRequest() && !target.longRunning();
    }

    private void keep(String field, JsonNode document) {
        if (treatment.omitsManagedFields()) {
            AuditEventBodies.removeManagedFields(document);
        }
        if (!document.isMissingNode()) {
            event.set(field, document);
        }
    }

    private Body completedAtItsEnd(Body body) {
        if (body instanceof Body.Whole) {
            emit(AuditStage.RESPONSE_COMPLETE, backends::record);
            return body;
        }
        lasting.set(true);
        if (body instanceof Body.Streamed streamed) {
            return new Body.Streamed(streamed.contentType(), streamed.size(), out -> {
                try {
                    streamed.writer().write(out);
                } finally {
                    ended();
                }
            });
        }
        return body;
    }

    @Override
    public void ended() {
        if (lasting.compareAndSet(true, false)) {
            emit(AuditStage.RESPONSE_COMPLETE, backends::recordSoon);
        }
    }

    private void emit(AuditStage stage, Consumer<byte[]> to) {
        if (treatment.records(stage)) {
            event.put("stage", stage.toString());
            event.put(
                    "stageTimestamp",
                    AuditEventFields.time(stage == AuditStage.REQUEST_RECEIVED ? arrival : clock.instant()));
            if (!annotations.isEmpty()) {
                annotations.forEach(event.putObject("annotations")::put);
            }
            to.accept(Json.bytes(event));
        }
    }
}
