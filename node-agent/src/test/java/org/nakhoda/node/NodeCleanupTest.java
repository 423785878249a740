package org.nakhoda.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCleanupTest {
    private static ServerSocketChannel listen(Path socket) throws IOException {
        Files.createDirectories(socket.getParent());
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    @Test
    void the_agents_sockets_go_unless_somebody_listens_on_them(@TempDir Path folder) throws IOException {
        Path devices = folder.resolve("device-plugins/kubelet.sock");
        Path resources = folder.resolve("pod-resources/kubelet.sock");
        listen(devices).close();

        try (ServerSocketChannel unused = listen(resources)) {
            NodeCleanup.removeSockets(folder);

            assertThat(devices).doesNotExist();
            assertThat(resources).exists();
        }
        NodeCleanup.removeSockets(folder);

        assertThat(resources).doesNotExist();
    }
}
