package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.ProcessRef;

/**
 * Cleans up a node's host. What a node may leave on its host when something died in the wrong moment: shims with their containers, mounts
 * under the data folder, network namespaces, the bridge, the firewall tables, control groups. Finds it by the data folder or by the
 * cluster's own names and removes it.
 */
final class HostCleanup {
    private static final List<String> DEVICES = List.of("nakhoda0", "nakhoda-vxlan");
    /** What the routes to other nodes' pods are marked with. */
    private static final String ROUTES = "78";

    private static final List<String> TABLES = List.of("ip nakhoda", "ip6 nakhoda", "inet nakhoda-policies");
    private static final String CONTROL_GROUP = "kubepods";

    private final DataDirectoryLayout layout;
    private final String cgroupRoot;

    /** @param cgroupRoot the setting of this name */
    HostCleanup(DataDirectoryLayout layout, String cgroupRoot) {
        this.layout = layout;
        this.cgroupRoot = cgroupRoot;
    }

    /** @return what was found and removed, a line each */
    List<String> clean() throws IOException, InterruptedException {
        List<String> removed = new ArrayList<>();
        Set<Path> namespaces = killContainers(removed);
        unmount(removed);
        deleteNamespaces(namespaces, removed);
        deleteNetwork(removed);
        deleteControlGroups(removed);
        deleteSlices(removed);
        return removed;
    }

    /** The children of shims are the containers. */
    private Set<Path> killContainers(List<String> removed) throws IOException, InterruptedException {
        Set<Path> namespaces = new TreeSet<>();
        for (ProcessRef shim : new Containerd(layout).shims()) {
            for (ProcessHandle container : descendants(shim)) {
                namespaceOf(container).ifPresent(namespaces::add);
                container.destroyForcibly();
            }
            shim.stop(Duration.ofSeconds(2));
            removed.add("stopped a container shim, process " + shim.pid());
        }
        return namespaces;
    }

    private static List<ProcessHandle> descendants(ProcessRef shim) {
        return ProcessHandle.of(shim.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    /** The file under which a container's network namespace is kept, found by its inode; none for the node's own. */
    private static Optional<Path> namespaceOf(ProcessHandle container) throws IOException {
        Path kept = Path.of("/run/netns");
        if (!Files.isDirectory(kept)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(kept)) {
            Object own = inode(Path.of("/proc/" + container.pid() + "/ns/net"));
            if (own.equals(inode(Path.of("/proc/self/ns/net")))) {
                return Optional.empty();
            }
            for (Path file : files.toList()) {
                if (own.equals(inode(file))) {
                    return Optional.of(file);
                }
            }
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    private static Object inode(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino");
    }

    /** Deepest first. Disks that an administrator has mounted for a whole subdirectory, or for a volume, stay. */
    private void unmount(List<String> removed) throws IOException, InterruptedException {
        Path data = layout.data().toRealPath();
        Path volumes = new DataDirectoryLayout(data).volumes();
        List<String> mounts = MountInfo.pointsUnder(data).stream()
                .filter(point -> point.getNameCount() > data.getNameCount() + 1 && !point.startsWith(volumes))
                .map(Path::toString)
                .sorted(Comparator.reverseOrder())
                .toList();
        for (String mount : mounts) {
            if (HostCommand.attempt("umount", "--lazy", mount).ok()) {
                removed.add("unmounted " + mount);
            }
        }
    }

    private static void deleteNamespaces(Set<Path> namespaces, List<String> removed)
            throws IOException, InterruptedException {
        for (Path namespace : namespaces) {
            if (HostCommand.attempt("umount", "--lazy", namespace.toString()).ok()) {
                Files.deleteIfExists(namespace);
                removed.add("removed the network namespace " + namespace);
            }
        }
    }

    private static void deleteNetwork(List<String> removed) throws IOException, InterruptedException {
        for (String family : List.of("-4", "-6")) {
            if (!HostCommand.attempt("ip", family, "route", "show", "proto", ROUTES)
                            .lines()
                            .isEmpty()
                    && HostCommand.attempt("ip", family, "route", "flush", "proto", ROUTES)
                            .ok()) {
                removed.add("removed the " + (family.equals("-6") ? "IPv6 " : "") + "routes to other nodes' pods");
            }
        }
        for (String device : DEVICES) {
            if (Files.exists(Path.of("/sys/class/net", device))
                    && HostCommand.attempt("ip", "link", "delete", device).ok()) {
                removed.add("removed the network device " + device);
            }
        }
        List<String> tables = HostCommand.attempt("nft", "list", "tables").lines();
        for (String table : TABLES) {
            if (tables.contains("table " + table)) {
                List<String> delete = new ArrayList<>(List.of("nft", "delete", "table"));
                delete.addAll(List.of(table.split(" ")));
                if (HostCommand.attempt(Duration.ofSeconds(10), delete).ok()) {
                    removed.add("removed the firewall table " + table);
                }
            }
        }
    }

    /** Empty groups go; one with a process stays and its removal fails, which is right: it is somebody else's. */
    private void deleteControlGroups(List<String> removed) throws IOException {
        Path root = Path.of("/sys/fs/cgroup");
        String top = cgroupRoot.isEmpty() ? CONTROL_GROUP : cgroupRoot;
        List<Path> groups = new ArrayList<>(List.of(root.resolve(top)));
        try (Stream<Path> hierarchies = Files.list(root)) {
            hierarchies.map(h -> h.resolve(top)).forEach(groups::add);
        }
        int count = 0;
        for (Path group : groups) {
            if (Files.isDirectory(group)) {
                count += deleteGroups(group);
            }
        }
        if (count > 0) {
            removed.add("removed " + count + " cgroups");
        }
    }

    /** The same under the names that they have where the runtime leaves them to systemd; not while anything runs in them. */
    private void deleteSlices(List<String> removed) throws IOException, InterruptedException {
        String slice = (cgroupRoot.isEmpty() ? "" : cgroupRoot + "-") + CONTROL_GROUP + ".slice";
        String path = cgroupRoot.isEmpty() ? slice : cgroupRoot + ".slice/" + slice;
        Path root = Path.of("/sys/fs/cgroup");
        List<Path> groups;
        try (Stream<Path> hierarchies = Files.list(root)) {
            groups = Stream.concat(Stream.of(root), hierarchies)
                    .map(hierarchy -> hierarchy.resolve(path))
                    .filter(Files::isDirectory)
                    .toList();
        }
        if (groups.isEmpty() || hasProcesses(groups)) {
            return;
        }
        if (Files.isDirectory(Path.of("/run/systemd/system"))) {
            // it would not notice groups that go behind its back
            if (HostCommand.attempt("systemctl", "stop", slice).ok()) {
                removed.add("stopped " + slice);
            }
            return;
        }
        for (Path group : groups) {
            deleteGroups(group);
            if (!cgroupRoot.isEmpty()) {
                // it stays if others have groups in it
                group.getParent().toFile().delete();
            }
        }
        removed.add("removed " + slice);
    }

    private static boolean hasProcesses(List<Path> groups) {
        for (Path group : groups) {
            try (Stream<Path> lists =
                    Files.find(group, Integer.MAX_VALUE, (file, attributes) -> file.endsWith("cgroup.procs"))) {
                for (Path list : lists.toList()) {
                    if (!Files.readAllLines(list).isEmpty()) {
                        return true;
                    }
                }
            } catch (IOException | UncheckedIOException changing) {
                return true;
            }
        }
        return false;
    }

    private static int deleteGroups(Path top) throws IOException {
        int[] count = {0};
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException failure) {
                if (directory.toFile().delete()) {
                    count[0]++;
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                return FileVisitResult.CONTINUE;
            }
        });
        return count[0];
    }
}
