package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.spec.HugePages;

/** What the agent mounts in its own folder. */
public final class AgentMounts {
    /** Held from looking to mounting: a second file system over the first would hide what was written there. */
    private static final Object MOUNTING = new Object();

    private AgentMounts() {}

    /**
     * Mounts a tmpfs that only root can enter, unless one is mounted.
     *
     * @param sizeBytes 0 for the kernel's default
     */
    public static void ensureMemory(Path target, long sizeBytes) throws IOException {
        Files.createDirectories(target);
        synchronized (MOUNTING) {
            if (!MountInfo.isAt(target.toRealPath())) {
                String options = "nodev,mode=0700" + (sizeBytes > 0 ? ",size=" + sizeBytes : "");
                HostCommand.run("mount", "-t", "tmpfs", "-o", options, "tmpfs", target.toString());
            }
        }
    }

    /** Only for a folder that is one pod's. */
    static void hugePages(Path target, HugePages size) throws IOException {
        HostCommand.run(
                "mount", "-t", "hugetlbfs", "-o", "nodev,pagesize=" + size.pageBytes(), "nodev", target.toString());
    }

    /** Unmounts the folder and whatever is mounted below it, the last mounted first. */
    public static void removeAll(Path folder) throws IOException {
        // Only a link is resolved: the folder may be the mount of a server that does not respond.
        List<Path> mounts =
                MountInfo.pointsUnder(!MountInfo.isAt(folder) && Files.exists(folder) ? folder.toRealPath() : folder);
        for (int i = mounts.size() - 1; i >= 0; i--) {
            HostCommand.run("umount", "--lazy", mounts.get(i).toString());
        }
    }
}
