package org.nakhoda.node.grpc;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** A socket in a folder. One that is made anew under the same name is another, also if it gets the same inode. */
public record SocketFile(Path path, Object inode, FileTime made) {
    public static SocketFile of(Path path, BasicFileAttributes attributes) {
        return new SocketFile(path, attributes.fileKey(), attributes.lastModifiedTime());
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
