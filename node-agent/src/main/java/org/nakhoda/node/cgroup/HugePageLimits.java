package org.nakhoda.node.cgroup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.nakhoda.node.spec.HugePages;

/** Holds a pod to the huge pages that it has asked for. That is the agent's job: containerd leaves this controller alone, and so does systemd. */
final class HugePageLimits {
    private static final String CONTROLLER = "hugetlb";

    private HugePageLimits() {}

    /**
     * Does nothing where the kernel does not count them.
     *
     * @param path of the pod's group
     */
    static void set(Path root, List<String> path, Map<HugePages, Long> bytes) throws IOException {
        if (Files.isDirectory(root.resolve(CONTROLLER))) {
            write(
                    Files.createDirectories(root.resolve(CONTROLLER).resolve(String.join("/", path))),
                    "limit_in_bytes",
                    bytes);
            return;
        }
        // beside version 1 the unified hierarchy has the controllers that nobody has mounted
        for (Path hierarchy : List.of(root, root.resolve("unified"))) {
            if (new CgroupDirectory(hierarchy).text("cgroup.controllers").contains(CONTROLLER)) {
                Path group = hierarchy;
                for (String part : path) {
                    Files.writeString(group.resolve("cgroup.subtree_control"), "+" + CONTROLLER);
                    group = Files.createDirectories(group.resolve(part));
                }
                write(group, "max", bytes);
            }
        }
    }

    /** With the limit of reservations a program is refused its mapping; without it, it is killed when it touches the page. */
    private static void write(Path group, String limit, Map<HugePages, Long> bytes) throws IOException {
        for (Map.Entry<HugePages, Long> size : bytes.entrySet()) {
            for (String counter : List.of(".", ".rsvd.")) {
                Path file = group.resolve(CONTROLLER + "." + size.getKey().ofKernel() + counter + limit);
                if (Files.exists(file)) {
                    Files.writeString(file, size.getValue().toString());
                }
            }
        }
    }
}
