package org.nakhoda.node.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cri.v1.ExecSyncRequest;
import org.nakhoda.node.cri.v1.ExecSyncResponse;
import org.nakhoda.node.cri.v1.RuntimeServiceGrpc;
import org.nakhoda.node.grpc.UnixServer;

/** Over a real gRPC socket. {@code LargeInputsIT} does the same with containerd and the agent's heap. */
class ExecSyncCallsTest {
    private static final ByteString LARGEST_OUTPUT = ByteString.copyFrom(new byte[16 << 20]);

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final CountDownLatch hanging = new CountDownLatch(5);

    private final class Runtime extends RuntimeServiceGrpc.RuntimeServiceImplBase {
        @Override
        public void execSync(ExecSyncRequest request, StreamObserver<ExecSyncResponse> response) {
            switch (request.getContainerId()) {
                case "hanging" -> hanging.countDown();
                case "missing" -> response.onError(Status.NOT_FOUND.asException());
                default -> {
                    response.onNext(ExecSyncResponse.newBuilder()
                            .setStdout(LARGEST_OUTPUT)
                            .setStderr(LARGEST_OUTPUT)
                            .setExitCode(3)
                            .build());
                    response.onCompleted();
                }
            }
        }
    }

    @Test
    @Timeout(120)
    void outputIsTruncatedAndCommandsThatHangDelayNoOthers(@TempDir Path directory) throws Exception {
        Path socket = directory.resolve("cri.sock");
        UnixServer server = new UnixServer(socket, executor, new Runtime());
        try (server;
                CriClient cri = new CriClient(socket, executor)) {
            for (long i = hanging.getCount(); i > 0; i--) {
                var unused = executor.submit(() -> cri.execSync("hanging", List.of(), Duration.ZERO));
            }
            hanging.await();

            ExecSyncResponse response = cri.execSync("noisy", List.of(), Duration.ZERO);

            assertThat(response.getExitCode()).isEqualTo(3);
            assertThat(List.of(response.getStdout().size(), response.getStderr().size()))
                    .containsOnly(ExecSyncCalls.MAX_OUTPUT);
            assertThatThrownBy(() -> cri.execSync("missing", List.of(), Duration.ZERO))
                    .isInstanceOfSatisfying(
                            CriException.class, e -> assertThat(e.kind()).isEqualTo(CriException.Kind.NOT_FOUND));
        } finally {
            executor.shutdownNow();
        }
    }
}
