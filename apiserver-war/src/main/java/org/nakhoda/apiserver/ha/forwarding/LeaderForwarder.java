package org.nakhoda.apiserver.ha.forwarding;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.metrics.MetricsKinds;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ErrorResponseWriter;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.request.LeaderForwarding;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.MasterCertificateVerifier;
import org.nakhoda.db.membership.ForwardingResult;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.Member;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoreException;

/**
 * Sends what may write to the leading master while this one follows, and questions for what only that one knows. A request
 * that came from a master is not sent on again: whoever sent it looks for the leader anew. While nobody leads a request waits,
 * but not for long, and only so many do.
 */
public final class LeaderForwarder implements LeaderForwarding {
    /** In the answer of a master that did nothing about a request, because it does not lead. */
    private static final String NOT_DONE = "X-Nakhoda-Not-Done";

    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long HAND_OVER_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** No backoff: a client waits for the end of a failover, and both the wait and the number of waiting requests are bounded. */
    private static final long PAUSE_MILLIS = 20;

    /** The API's port has 128 workers: some have to stay for reads. */
    private static final int UNDER_WAY = 96;

    private static final int WAITING = 32;

    private final ClusterStore store;
    private final MasterCertificateVerifier certificates;
    private final Predicate<RequestInfo> elsewhere;
    private final ErrorResponseWriter refusals;
    private final Consumer<ForwardingOutcome> observer;
    private final Semaphore underWay = new Semaphore(UNDER_WAY);
    private final Semaphore waiting = new Semaphore(WAITING);

    /**
     * @param certificates tell which requests come from a master
     * @param elsewhere what servers that extend the API answer, which this master reaches as well as any other
     * @param observer learns what became of each request; cheap
     */
    public LeaderForwarder(
            ClusterStore store,
            MasterCertificateVerifier certificates,
            Predicate<RequestInfo> elsewhere,
            ErrorResponseWriter refusals,
            Consumer<ForwardingOutcome> observer) {
        this.store = store;
        this.certificates = certificates;
        this.elsewhere = elsewhere;
        this.refusals = refusals;
        this.observer = observer;
    }

    @Override
    public Optional<ApiResponse> instead(ApiRequest request, RequestInfo target) {
        if (store.epoch().isPresent() || !mayWrite(target) && !asksForLeadersMemory(target)) {
            return Optional.empty();
        }
        Optional<MasterAdministration> masters = store.masters();
        if (masters.isEmpty()) {
            return Optional.empty();
        }
        return isForwarded(request) ? Optional.of(notDone(request)) : send(request, target, masters.get());
    }

    @Override
    public boolean awaitsLeader(RequestInfo target) {
        return store.epoch().isEmpty()
                && (mayWrite(target) || asksForLeadersMemory(target))
                && store.masters().filter(masters -> masters.leader().isEmpty()).isPresent();
    }

    @Override
    public Optional<ApiResponse> after(StoreException failure, ApiRequest request, RequestInfo target) {
        if (failure.reason() != StoreException.Reason.NOT_LEADING
                || !mayWrite(target)
                || mayHaveWritten(target)
                || store.masters().isEmpty()) {
            return Optional.empty();
        }
        return isForwarded(request)
                ? Optional.of(notDone(request))
                : send(request, target, store.masters().get());
    }

    /** What is asked and forgotten is answered from memory anywhere; connections begin at the master that the client has. */
    private boolean mayWrite(RequestInfo target) {
        return target.resourceRequest()
                && !target.readOnly()
                && !target.longRunning()
                && !target.group().equals("authentication.k8s.io")
                && !target.group().equals("authorization.k8s.io")
                && !elsewhere.test(target);
    }

    /** What nodes and pods use, and why the scheduler has decided so. */
    private boolean asksForLeadersMemory(RequestInfo target) {
        return (target.group().equals(MetricsKinds.GROUP)
                        || target.subresource().equals(PodSchedulingKind.SUBRESOURCE))
                && target.readOnly()
                && !target.longRunning()
                && !elsewhere.test(target);
    }

    /** Whether a failed write may have been preceded by one that did not fail. */
    private static boolean mayHaveWritten(RequestInfo target) {
        return target.verb().equals("deletecollection") || target.subresource().equals("eviction");
    }

    private boolean isForwarded(ApiRequest request) {
        return request.credentials().forwardedCaller() != null
                && certificates
                        .nameOf(request.credentials().clientCertificate())
                        .isPresent();
    }

    private ApiResponse notDone(ApiRequest request) {
        ApiException refusal = tryAgain("this master is not the leader; the request was not processed: try again");
        return new ApiResponse(
                refusal.code(),
                Map.of("Retry-After", Integer.toString(refusal.retryAfterSeconds()), NOT_DONE, "true"),
                refusals.of(request, refusal));
    }

    private static ApiException tryAgain(String message) {
        return ApiException.tryAgain(Reason.SERVICE_UNAVAILABLE, message, FlowControl.RETRY_AFTER_SECONDS, "");
    }

    private Optional<ApiResponse> send(ApiRequest request, RequestInfo target, MasterAdministration masters) {
        if (!underWay.tryAcquire()) {
            observer.accept(ForwardingOutcome.REFUSED);
            throw ApiException.tryAgain(
                    Reason.TOO_MANY_REQUESTS,
                    "too many writes are being forwarded to the leader, please try again later",
                    FlowControl.RETRY_AFTER_SECONDS,
                    "");
        }
        byte[] work = ForwardedRequest.write(request);
        try (Patience patience = new Patience()) {
            String why = "no leader is elected";
            do {
                if (store.epoch().isPresent()) {
                    return Optional.empty();
                }
                Optional<Member> leader = masters.leader().filter(member -> !isSelf(member, masters));
                if (leader.isPresent()) {
                    ForwardingResult sent =
                            masters.delegate(leader.get(), work, answerIsWanted(target, masters, leader.get()));
                    if (sent instanceof ForwardingResult.Lost lost) {
                        throw unknown(leader.get(), lost.fault());
                    }
                    if (sent instanceof ForwardingResult.NotTaken notTaken) {
                        why = "the leader " + leader.get().name() + " did not accept the request: " + notTaken.why();
                    } else {
                        ApiResponse answer =
                                ForwardedResponse.read(((ForwardingResult.Done) sent).answer(), request.audit());
                        if (!answer.headers().containsKey(NOT_DONE)) {
                            observer.accept(ForwardingOutcome.ANSWERED);
                            return Optional.of(answer);
                        }
                        why = "the master " + leader.get().name() + " is not the leader";
                    }
                }
            } while (patience.pause());
            if (masters.leader().filter(member -> isSelf(member, masters)).isPresent()) {
                return Optional.empty(); // the store here knows better what keeps it from writing
            }
            observer.accept(ForwardingOutcome.NOT_DONE);
            throw tryAgain(why + "; the request was not processed: try again");
        } catch (StoreException e) {
            observer.accept(ForwardingOutcome.UNKNOWN);
            throw e;
        } finally {
            underWay.release();
        }
    }

    /** Of one who still leads; but who is asked to hand over answers when he no longer does. */
    private static BooleanSupplier answerIsWanted(RequestInfo target, MasterAdministration masters, Member asked) {
        boolean handsOver =
                target.group().equals(MasterKind.GROUP) && target.subresource().equals(MasterKind.TRANSFER);
        long begin = System.nanoTime();
        return () ->
                masters.leader().equals(Optional.of(asked)) || handsOver && System.nanoTime() - begin < HAND_OVER_NANOS;
    }

    private static StoreException unknown(Member leader, Exception fault) {
        return new StoreException(
                StoreException.Reason.UNKNOWN_OUTCOME,
                "the connection to the leader " + leader.name() + " was lost while it was processing the request",
                fault);
    }

    private static boolean isSelf(Member member, MasterAdministration masters) {
        return member.name().equals(masters.self().name());
    }

    /** How long one request may wait for a leader; it takes a place among those that do when it first has to. */
    private final class Patience implements AutoCloseable {
        private final long begin = System.nanoTime();
        private boolean placed;

        /** @return false if there is nothing to wait for any more */
        boolean pause() {
            if (System.nanoTime() - begin >= LONGEST_WAIT_NANOS) {
                return false;
            }
            if (!placed) {
                placed = waiting.tryAcquire();
                if (!placed) {
                    return false;
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        @Override
        public void close() {
            if (placed) {
                waiting.release();
            }
        }
    }
}
