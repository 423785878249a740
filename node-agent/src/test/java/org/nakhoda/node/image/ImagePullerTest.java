package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.ImageSettings;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.ImageServiceGrpc;
import org.nakhoda.node.cri.v1.ImageStatusRequest;
import org.nakhoda.node.cri.v1.ImageStatusResponse;
import org.nakhoda.node.cri.v1.ListImagesRequest;
import org.nakhoda.node.cri.v1.ListImagesResponse;
import org.nakhoda.node.cri.v1.PullImageRequest;
import org.nakhoda.node.cri.v1.PullImageResponse;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.image.ImagePuller.ImageState;
import org.nakhoda.node.spec.PodFixtures;

/** The runtime is the test's own, for a real one cannot be held up between two calls. */
class ImagePullerTest {
    private static final ImagePullRequest WISH = new ImagePullRequest("web", "", "registry.test/web:1", "IfNotPresent");
    private static final Image IMAGE =
            Image.newBuilder().setId("sha256:1").addRepoTags(WISH.image()).build();

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final Pod pod = PodFixtures.pod(PodFixtures.container("web"));
    private final CompletableFuture<StreamObserver<ListImagesResponse>> listing = new CompletableFuture<>();
    private final CompletableFuture<String> woken = new CompletableFuture<>();
    private UnixServer runtime;
    private CriClient cri;
    private ImagePuller puller;

    private final class Images extends ImageServiceGrpc.ImageServiceImplBase {
        private volatile ImageStatusResponse status = ImageStatusResponse.getDefaultInstance();

        @Override
        public void imageStatus(ImageStatusRequest request, StreamObserver<ImageStatusResponse> caller) {
            answer(caller, status);
        }

        @Override
        public void pullImage(PullImageRequest request, StreamObserver<PullImageResponse> caller) {
            status = ImageStatusResponse.newBuilder().setImage(IMAGE).build();
            answer(
                    caller,
                    PullImageResponse.newBuilder().setImageRef(IMAGE.getId()).build());
        }

        @Override
        public void listImages(ListImagesRequest request, StreamObserver<ListImagesResponse> caller) {
            listing.complete(caller);
        }
    }

    private static <T> void answer(StreamObserver<T> caller, T answer) {
        caller.onNext(answer);
        caller.onCompleted();
    }

    @BeforeEach
    void aNode(@TempDir Path folder) throws IOException {
        runtime = new UnixServer(folder.resolve("runtime.sock"), executor, new Images());
        cri = new CriClient(folder.resolve("runtime.sock"), executor);
        ImageSettings settings = PodFixtures.DEFAULTS.images();
        InstantSource clock = InstantSource.system();
        puller = new ImagePuller(
                cri,
                new ImagePullCredentials(
                        null, List.of(folder.resolve("config.json")), new CredentialProviders(settings, null, clock)),
                new ImagePullAuthorizationRecords(folder.resolve("pulls.json"), settings),
                1,
                executor,
                PodEvents.NONE,
                clock,
                woken::complete);
    }

    @AfterEach
    void itGoes() {
        cri.close();
        runtime.close();
        executor.shutdownNow();
    }

    @Test
    void a_pod_that_asks_just_as_its_pull_ends_is_not_told_that_the_image_was_there_already() {
        assertThat(puller.ask(pod, WISH)).isEqualTo(new ImageState.Pulling());
        StreamObserver<ListImagesResponse> lastStep = listing.join();

        assertThat(puller.ask(pod, WISH)).isEqualTo(new ImageState.Pulling());

        answer(lastStep, ListImagesResponse.newBuilder().addImages(IMAGE).build());
        assertThat(woken.join()).isEqualTo(pod.getMetadata().getUid());
        assertThat(((ImageState.Ready) puller.ask(pod, WISH)).pulled()).isPresent();
    }
}
