package org.nakhoda.dist.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.host.process.HostCommand;

/**
 * What the kernel has for containers. Modules come when they are first used, and what a process may do depends on more than the
 * kernel, so each feature is used once, in namespaces that end with the attempt.
 */
public final class KernelFeatures {
    private static final Path CONTROL_GROUPS = Path.of("/sys/fs/cgroup");
    private static final List<String> CONTROLLERS = List.of("cpu", "memory", "pids");

    /** @param attempt a shell's command that fails without the feature */
    record Feature(String name, String attempt) {}

    private static final Feature PACKET_FILTER = new Feature(
            "nf_tables (required for Services)",
            "nft --check 'add table ip trial; add chain ip trial nat { type nat hook prerouting priority 0; }'");
    private static final Feature LINKS =
            new Feature("veth (required for pod networking)", "ip link add trial0 type veth peer name trial1");
    private static final Feature LAYERS = new Feature(
            "overlay (required for container file systems)",
            "mount -t tmpfs trial /tmp && cd /tmp && mkdir lower upper work all"
                    + " && mount -t overlay trial -o lowerdir=lower,upperdir=upper,workdir=work all");

    private static final String LAYERS_IN_DIRECTORY = """
        trial=$(mktemp -d "$0/.nakhoda-trial-XXXXXX") || exit
        trap 'cd /; rm -rf "$trial"' EXIT
        cd "$trial" && mkdir lower upper work all &&
            unshare --mount mount -t overlay trial -o lowerdir=lower,upperdir=upper,workdir=work all
        """;

    private KernelFeatures() {}

    /**
     * For root, on a host that has the packages.
     *
     * @param ownRuntime whether the cluster brings its own containerd
     * @return what is lacking, a sentence each
     */
    public static List<String> lacks(boolean ownRuntime) throws IOException, InterruptedException {
        List<String> faults = new ArrayList<>(
                lacks(ownRuntime ? List.of(PACKET_FILTER, LINKS, LAYERS) : List.of(PACKET_FILTER, LINKS)));
        controlGroups(CONTROL_GROUPS).ifPresent(faults::add);
        return faults;
    }

    static List<String> lacks(List<Feature> features) throws IOException, InterruptedException {
        HostCommand.Result allowed = HostCommand.attempt("unshare", "--net", "--mount", "true");
        if (!allowed.ok()) {
            return List.of("this process is not allowed to create namespaces, which containers require ("
                    + firstLine(allowed) + "); run it directly on the host, or in a privileged container");
        }
        List<String> faults = new ArrayList<>();
        for (Feature feature : features) {
            HostCommand.Result result =
                    HostCommand.attempt("unshare", "--net", "--mount", "sh", "-c", feature.attempt());
            if (!result.ok()) {
                faults.add("the kernel feature " + feature.name() + " is missing or not permitted (" + firstLine(result)
                        + "); load its module, or use a kernel that has it");
            }
        }
        return faults;
    }

    /**
     * Whether containers can have their writable layers in a directory. NFS, FUSE and older ZFS cannot hold them. For root.
     *
     * @param directory need not exist yet
     */
    public static Optional<String> layersFault(Path directory) throws IOException, InterruptedException {
        Path present = directory;
        while (!Files.isDirectory(present)) {
            present = present.getParent();
        }
        HostCommand.Result result = HostCommand.attempt("sh", "-c", LAYERS_IN_DIRECTORY, present.toString());
        return result.ok()
                ? Optional.empty()
                : Optional.of("the file system of " + present
                        + " does not support overlayfs, which containers require (" + firstLine(result)
                        + "); choose a directory on ext4, XFS or Btrfs with --data-dir, or use another"
                        + " runtime with --cri-socket");
    }

    private static String firstLine(HostCommand.Result result) {
        return result.lines().stream().findFirst().orElse("exit code " + result.exitCode());
    }

    /** What limits pods: one hierarchy of control groups with every controller, or one for each. */
    static Optional<String> controlGroups(Path root) throws IOException {
        Path unified = root.resolve("cgroup.controllers");
        List<String> there = Files.exists(unified)
                ? List.of(Files.readString(unified).strip().split(" "))
                : CONTROLLERS.stream()
                        .filter(name -> Files.isDirectory(root.resolve(name)))
                        .toList();
        List<String> missing =
                CONTROLLERS.stream().filter(name -> !there.contains(name)).toList();
        if (missing.size() == CONTROLLERS.size()) {
            return Optional.of("no cgroups are mounted at " + root + "; mount them, as systemd does");
        }
        if (!missing.isEmpty()) {
            return Optional.of("the kernel has no cgroup controller for " + String.join(", ", missing)
                    + "; enable it on the kernel command line, for example with cgroup_enable=memory, and" + " reboot");
        }
        Path written = Files.exists(unified) ? root : root.resolve("memory");
        return Files.isWritable(written)
                ? Optional.empty()
                : Optional.of("the cgroups at " + written
                        + " are not writable; run this directly on the host, or in a privileged container");
    }
}
