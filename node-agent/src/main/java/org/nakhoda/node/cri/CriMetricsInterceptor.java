package org.nakhoda.node.cri;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.node.activity.OperationMetrics;

/** Counts and times the calls to the runtime, under the kubelet's names for them. */
final class CriMetricsInterceptor implements ClientInterceptor {
    /** The last two are answers, too: to whether something is still there, and whether the runtime can do something. */
    private static final Set<Status.Code> WELL =
            Set.of(Status.Code.OK, Status.Code.NOT_FOUND, Status.Code.UNIMPLEMENTED);

    private final Map<String, String> names = new ConcurrentHashMap<>();
    private final OperationMetrics activity;

    CriMetricsInterceptor(OperationMetrics activity) {
        this.activity = activity;
    }

    private static String name(String method) {
        return method.replace("PodSandbox", "Podsandbox")
                .replace("UpdateContainerResources", "UpdateContainer")
                .replaceAll("(?<=.)(?=[A-Z])", "_")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        if (method.getType() != MethodDescriptor.MethodType.UNARY) {
            return call;
        }
        String name = names.computeIfAbsent(method.getBareMethodName(), CriMetricsInterceptor::name);
        long began = System.nanoTime();
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(ClientCall.Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                count(name, status, began);
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private void count(String name, Status status, long began) {
        activity.ended(OperationMetrics.Kind.RUNTIME_CALL, name, began);
        if (!WELL.contains(status.getCode())) {
            activity.happened(OperationMetrics.Kind.RUNTIME_FAILURE, name);
        }
    }
}
