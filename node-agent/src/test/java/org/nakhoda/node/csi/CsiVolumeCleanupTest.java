package org.nakhoda.node.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.csi.grpc.Done;
import org.nakhoda.node.csi.grpc.NodeGrpc;
import org.nakhoda.node.csi.grpc.NodeUnpublishVolumeRequest;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.volume.PodDirectoryLayout;

/** Data outlast drivers that do not do their part. */
class CsiVolumeCleanupTest {
    private final ExecutorService executor = Executors.newCachedThreadPool();

    @TempDir
    private Path data;

    private PodDirectoryLayout files;
    private Path kubelet;
    private VolumePublication publication;

    @BeforeEach
    void aPublishedVolume() throws IOException {
        files = PodDirectoryLayout.under(data);
        kubelet = data.resolve("kubelet");
        Path target = Files.createDirectories(new CsiMountPaths(kubelet, files.csi()).target("u", "pv", false));
        publication = new VolumePublicationStore(files.csi())
                .put(VolumePublication.wanted(new VolumePublication.Subject(
                                "u", "v", new CsiVolumeId("d", "h"), "pv", false, false, target.toString()))
                        .begun("", data.resolve("csi.sock"))
                        .published(true));
    }

    @AfterEach
    void end() {
        executor.shutdownNow();
    }

    private void askADriverThatKnowsNoVolume() throws IOException {
        NodeGrpc.NodeImplBase ignorant = new NodeGrpc.NodeImplBase() {
            @Override
            public void nodeUnpublishVolume(NodeUnpublishVolumeRequest request, StreamObserver<Done> answer) {
                answer.onError(Status.NOT_FOUND.asException());
            }
        };
        try (UnixServer driver = new UnixServer(data.resolve("csi.sock"), executor, ignorant)) {
            new CsiVolumeCleanup(kubelet, files).askDrivers(executor);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "below"})
    void what_a_driver_leaves_mounted_is_unmounted_whole_and_stays_written_down(String where) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        Path file =
                Files.writeString(Files.createDirectory(data.resolve("disk")).resolve("file"), "precious");
        Path mountPoint = Files.createDirectories(publication.target().resolve(where));
        HostCommand.run("mount", "--bind", file.getParent().toString(), mountPoint.toString());
        try {
            assertThat(publication.usable()).isEqualTo(where.isEmpty());
            askADriverThatKnowsNoVolume();
        } finally {
            new CsiVolumeCleanup(kubelet, files).unmountTheRest();
        }

        assertThat(MountInfo.isAt(mountPoint)).isFalse();
        assertThat(publication.usable()).isFalse();
        assertThat(file).hasContent("precious");
        assertThat(new VolumePublicationStore(files.csi()).all())
                .containsExactly(publication.in(VolumePublication.Phase.UNCERTAIN));
    }

    @Test
    void files_in_the_bare_folder_stay() throws IOException {
        Path stray = Files.writeString(publication.target().resolve("file"), "the only copy");

        askADriverThatKnowsNoVolume();

        assertThat(stray).exists();
        assertThat(files.csi()).isEmptyDirectory();
    }

    @Test
    void a_record_that_cannot_be_read_does_not_hide_the_others() throws IOException {
        Files.writeString(files.csi().resolve("torn.json"), "{\"subject\": {");
        Files.writeString(files.csi().resolve("empty.json"), "");

        assertThat(new CsiVolumeCleanup(kubelet, files).users()).containsExactly("u");
    }
}
