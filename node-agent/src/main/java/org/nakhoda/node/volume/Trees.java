package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.nakhoda.client.host.FileTree;
import org.nakhoda.client.host.Mount;

/** Folders with everything in them. */
public final class Trees {
    private Trees() {}

    /** Deletes without ever following a link, and refuses a folder that is mounted or has a mount inside. */
    public static void delete(Path root) throws IOException {
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS) && Mount.isAt(root)) {
            throw new IOException(root + " is not deleted, because it is still mounted; unmount it first");
        }
        FileTree.delete(root);
    }
}
