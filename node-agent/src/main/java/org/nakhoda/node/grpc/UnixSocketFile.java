package org.nakhoda.node.grpc;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** The file of a Unix socket. One that is made anew under the same name is another, also if it gets the same inode. */
public record UnixSocketFile(Path path, Object inode, FileTime made) {
    public static UnixSocketFile of(Path path, BasicFileAttributes attributes) {
        return new UnixSocketFile(path, attributes.fileKey(), attributes.lastModifiedTime());
    }

    /** A process that is killed leaves its socket, on which nobody listens. */
    public static boolean listens(Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
