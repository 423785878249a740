package org.nakhoda.node.cri;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.nakhoda.node.cri.v1.ExecSyncRequest;
import org.nakhoda.node.cri.v1.ExecSyncResponse;
import org.nakhoda.node.cri.v1.RuntimeServiceGrpc;

/**
 * ExecSync with bounded memory. The runtime returns up to 16 MiB of each output stream, and pods decide what their probes and hooks print.
 * So only a few responses are received at a time, the others are held back by HTTP/2 flow control, and only the start of the output is kept.
 */
final class ExecSyncCalls {
    /** For each stream; the kubelet's limit for a probe's output. */
    static final int MAX_OUTPUT = 10 * 1024;

    private static final int CONCURRENT_RESPONSES = 2;
    private static final MethodDescriptor<ExecSyncRequest, ExecSyncResponse> METHOD =
            RuntimeServiceGrpc.getExecSyncMethod().toBuilder()
                    .setResponseMarshaller(new Truncating())
                    .build();

    private final Semaphore receiving = new Semaphore(CONCURRENT_RESPONSES, true);

    /** @throws StatusRuntimeException as a blocking stub does */
    ExecSyncResponse call(Channel channel, CallOptions options, ExecSyncRequest request) {
        ClientCall<ExecSyncRequest, ExecSyncResponse> call = channel.newCall(METHOD, options);
        Response response = new Response();
        call.start(response, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        try {
            // A server sends the headers together with the message, so a permit is not held while the command runs.
            response.started.await();
            receiving.acquire();
            try {
                call.request(1);
                response.closed.await();
            } finally {
                receiving.release();
            }
        } catch (InterruptedException e) {
            call.cancel("interrupted", e);
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
        }
        if (!response.status.isOk()) {
            throw response.status.asRuntimeException();
        }
        if (response.message == null) {
            throw Status.INTERNAL
                    .withDescription("the runtime sent no response")
                    .asRuntimeException();
        }
        return response.message;
    }

    /** The fields are published by {@code closed}. */
    private static final class Response extends ClientCall.Listener<ExecSyncResponse> {
        private final CountDownLatch started = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);
        private ExecSyncResponse message;
        private Status status;

        @Override
        public void onHeaders(Metadata headers) {
            started.countDown();
        }

        @Override
        public void onMessage(ExecSyncResponse received) {
            message = received;
        }

        @Override
        public void onClose(Status result, Metadata trailers) {
            status = result;
            closed.countDown();
            started.countDown();
        }
    }

    private static final class Truncating implements MethodDescriptor.Marshaller<ExecSyncResponse> {
        @Override
        public InputStream stream(ExecSyncResponse response) {
            return response.toByteString().newInput();
        }

        @Override
        public ExecSyncResponse parse(InputStream stream) {
            CodedInputStream in = CodedInputStream.newInstance(stream);
            ExecSyncResponse.Builder response = ExecSyncResponse.newBuilder();
            try {
                for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                    switch (WireFormat.getTagFieldNumber(tag)) {
                        case ExecSyncResponse.STDOUT_FIELD_NUMBER -> response.setStdout(start(in));
                        case ExecSyncResponse.STDERR_FIELD_NUMBER -> response.setStderr(start(in));
                        case ExecSyncResponse.EXIT_CODE_FIELD_NUMBER -> response.setExitCode(in.readInt32());
                        default -> in.skipField(tag);
                    }
                }
            } catch (IOException e) {
                throw Status.INTERNAL
                        .withDescription("invalid ExecSync response")
                        .withCause(e)
                        .asRuntimeException();
            }
            return response.build();
        }

        private static ByteString start(CodedInputStream in) throws IOException {
            int length = in.readRawVarint32();
            byte[] kept = in.readRawBytes(Math.min(length, MAX_OUTPUT));
            in.skipRawBytes(length - kept.length);
            return ByteString.copyFrom(kept);
        }
    }
}
