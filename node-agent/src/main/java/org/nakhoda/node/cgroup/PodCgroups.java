package org.nakhoda.node.cgroup;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.spec.HugePages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control groups of this node's pods: {@code [/BELOW]/kubepods[/burstable|/besteffort]/podUID}, or the slices of the
 * same meaning where systemd manages the groups. Idempotent; a limit that the kernel refuses is a warning, because the
 * containers' own limits hold all the same.
 */
public final class PodCgroups {
    private static final Logger LOG = LoggerFactory.getLogger(PodCgroups.class);
    private static final List<String> V1_LIMITING = List.of("cpu", "memory", "pids");

    private final Path root;
    private final boolean unified;
    private final boolean systemd;
    /** Empty also where a runtime only names its groups as systemd would. */
    private final Optional<SystemdSlices> slices;

    private final List<String> top;
    private final PodCgroupLimits ofAll;
    private final Object tiersLock = new Object();
    private final Map<String, Long> burstableShares = new ConcurrentHashMap<>();

    /**
     * @param root where the control groups are mounted, {@code /sys/fs/cgroup}
     * @param below the group that has those of pods in it; empty for the root group
     * @param systemd whether the runtime leaves the groups to systemd
     * @param ofAll what all pods together may use
     */
    public PodCgroups(Path root, String below, boolean systemd, PodCgroupLimits ofAll) {
        this.ofAll = ofAll;
        this.root = root;
        this.unified = Files.exists(root.resolve("cgroup.controllers"));
        this.systemd = systemd;
        this.slices = systemd && SystemdSlices.areOnThisMachine()
                ? Optional.of(new SystemdSlices(unified))
                : Optional.empty();
        if (systemd) {
            this.top =
                    below.isEmpty() ? List.of("kubepods.slice") : List.of(below + ".slice", below + "-kubepods.slice");
        } else {
            this.top = below.isEmpty() ? List.of("kubepods") : List.of(below, "kubepods");
        }
    }

    /** For who only reads or removes them. */
    public PodCgroups(Path root, String below, boolean systemd) {
        this(
                root,
                below,
                systemd,
                new PodCgroupLimits(
                        CpuShareConversions.shares(1000L * Runtime.getRuntime().availableProcessors()), 0, 0));
    }

    /** Whether the node has cgroup v2 only. */
    public boolean unified() {
        return unified;
    }

    /** What the runtime is told to put the pod's containers under. */
    public String parent(String podUid, QosClass qos) {
        List<String> path = path(podUid, qos);
        return systemd ? path.get(path.size() - 1) : "/" + String.join("/", path);
    }

    /** The path that a pod's group has from the root group, if the pod is of this quality. */
    public String group(String podUid, QosClass qos) {
        return "/" + String.join("/", path(podUid, qos));
    }

    /** The bytes that the kernel cannot take from a pod, with those of its volumes in memory; 0 if it has no group. */
    public long workingSet(String podUid, QosClass qos) {
        return CgroupStatsReader.at(root)
                .usage(group(podUid, qos))
                .map(usage -> usage.memory().workingSet())
                .orElse(0L);
    }

    /** The group of all pods, and below it those of the qualities of service that have one. */
    public List<String> tiers() {
        return Stream.of("", "burstable", "besteffort")
                .map(tier -> "/" + String.join("/", tier(tier)))
                .toList();
    }

    private List<String> path(String podUid, QosClass qos) {
        if (podUid.contains("/") || podUid.indexOf(0) >= 0) {
            throw new IllegalArgumentException("\"" + podUid + "\" is not valid in a cgroup name");
        }
        String tier = qos == QosClass.GUARANTEED ? "" : qos.text().toLowerCase(Locale.ROOT);
        return within(tier(tier), "pod" + (systemd ? podUid.replace('-', '_') : podUid));
    }

    private List<String> tier(String name) {
        return name.isEmpty() ? top : within(top, name);
    }

    /** A slice's name repeats its parents', and a dash in it would be one more parent. */
    private List<String> within(List<String> parents, String name) {
        String parent = parents.get(parents.size() - 1);
        String child =
                systemd ? parent.substring(0, parent.length() - ".slice".length()) + "-" + name + ".slice" : name;
        return Stream.concat(parents.stream(), Stream.of(child)).toList();
    }

    /** Makes the pod's group and sets its limits. */
    public void ensure(String podUid, QosClass qos, PodCgroupLimits limits) throws IOException {
        limit(path(podUid, qos), limits);
        if (qos == QosClass.BURSTABLE) {
            burstableShares.put(podUid, limits.cpuShares());
        }
        weigh(qos);
    }

    /** @param ofMachine the bytes that are set aside in each size; a pod has none of those that it has not asked for */
    public void limitHugePages(Pod pod, Map<HugePages, Long> ofMachine) throws IOException {
        if (ofMachine.values().stream().anyMatch(bytes -> bytes > 0)) {
            EffectivePodResources needs = PodResourceRequirements.of(pod.getSpec());
            HugePageLimits.set(
                    root,
                    path(pod.getMetadata().getUid(), PodResourceRequirements.qosClass(pod)),
                    ofMachine.keySet().stream().collect(Collectors.toMap(size -> size, size -> needs.requests()
                            .get(size.resource())
                            .value())));
        }
    }

    /** Against a Guaranteed pod, which stands beside it, a tier weighs what its pods have requested together. */
    private void weigh(QosClass qos) throws IOException {
        synchronized (tiersLock) {
            limit(top, ofAll);
            if (qos != QosClass.GUARANTEED) {
                long shares = qos == QosClass.BURSTABLE
                        ? burstableShares.values().stream()
                                .mapToLong(Long::longValue)
                                .sum()
                        : 0;
                limit(
                        tier(qos.text().toLowerCase(Locale.ROOT)),
                        new PodCgroupLimits(CpuShareConversions.bounded(shares), 0, 0));
            }
        }
    }

    private void limit(List<String> path, PodCgroupLimits limits) throws IOException {
        if (slices.isPresent()) {
            Path group = (unified ? root : root.resolve("systemd")).resolve(String.join("/", path));
            if (slices.get().limit(path.get(path.size() - 1), Files.exists(group), limits)) {
                return;
            }
        }
        if (unified) {
            Path group = make(root, path);
            if (group != null) {
                set(group, "cpu.weight", Long.toString(CpuShareConversions.weight(limits.cpuShares())));
                set(
                        group,
                        "cpu.max",
                        (limits.cpuQuota() > 0 ? Long.toString(limits.cpuQuota()) : "max") + " "
                                + CpuShareConversions.PERIOD);
                set(group, "memory.max", limits.memoryBytes() > 0 ? Long.toString(limits.memoryBytes()) : "max");
            }
            return;
        }
        for (Path hierarchy : hierarchies()) {
            String controller = hierarchy.getFileName().toString();
            if (!V1_LIMITING.contains(controller) && !controller.equals("cpu,cpuacct")) {
                continue;
            }
            Path group = make(hierarchy, path);
            if (group == null) {
                continue;
            }
            if (controller.startsWith("cpu")) {
                set(group, "cpu.shares", Long.toString(limits.cpuShares()));
                set(group, "cpu.cfs_quota_us", Long.toString(limits.cpuQuota() > 0 ? limits.cpuQuota() : -1));
            } else if (controller.equals("memory")) {
                set(
                        group,
                        "memory.limit_in_bytes",
                        Long.toString(limits.memoryBytes() > 0 ? limits.memoryBytes() : -1));
            }
        }
    }

    /** Removes the pod's group from every hierarchy; whatever still runs in it keeps it, and that is an error. */
    public void remove(String podUid) throws IOException {
        if (burstableShares.remove(podUid) != null) {
            weigh(QosClass.BURSTABLE);
        }
        IOException kept = null;
        for (QosClass qos : QosClass.values()) {
            List<String> path = path(podUid, qos);
            boolean there = false;
            for (Path hierarchy : unified ? List.of(root) : hierarchies()) {
                Path group = hierarchy.resolve(String.join("/", path));
                there |= Files.exists(group);
                try {
                    removeTree(group);
                } catch (IOException e) {
                    kept = e;
                }
            }
            if (slices.isPresent()) {
                if (there) {
                    slices.get().stop(path.get(path.size() - 1));
                }
                slices.get().forget(path.get(path.size() - 1));
            }
        }
        if (kept != null) {
            throw kept;
        }
    }

    /**
     * For a pod whose containers and sandboxes have stopped. What still runs in its group, such as the first process of a container that a
     * dying runtime had half made, is killed.
     *
     * @throws IOException if there was such a thing: it takes a moment to end, and the next call finds the group empty
     */
    public void removeByForce(String podUid) throws IOException {
        try {
            remove(podUid);
        } catch (IOException kept) {
            for (QosClass qos : QosClass.values()) {
                for (Path hierarchy : unified ? List.of(root) : hierarchies()) {
                    for (Path group : deepestFirst(hierarchy.resolve(String.join("/", path(podUid, qos))))) {
                        new CgroupDirectory(group)
                                .processes().stream()
                                        // those of other process namespaces are listed as 0
                                        .filter(pid -> pid > 0)
                                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                                        .forEach(ProcessHandle::destroyForcibly);
                    }
                }
            }
            throw kept;
        }
    }

    /** After the last pod: a node that starts here later may have other limits. */
    public void forgetTiers() throws IOException {
        if (slices.isPresent()) {
            for (String tier : tiers()) {
                slices.get().forget(tier.substring(tier.lastIndexOf('/') + 1));
            }
        }
    }

    /** The group, or null if systemd has not made it. */
    private Path make(Path hierarchy, List<String> path) throws IOException {
        Path group = hierarchy;
        for (String part : path) {
            if (unified) {
                delegate(group);
            }
            group = group.resolve(part);
            if (!Files.exists(group)) {
                if (systemd) {
                    return null;
                }
                Files.createDirectories(group);
            }
        }
        return group;
    }

    /** Version 2: a group has the controllers that its parent hands down. */
    private static void delegate(Path group) throws IOException {
        String handedDown = Files.readString(group.resolve("cgroup.subtree_control"));
        for (String controller :
                Files.readString(group.resolve("cgroup.controllers")).strip().split(" ")) {
            if (!controller.isEmpty() && !List.of(handedDown.strip().split(" ")).contains(controller)) {
                set(group, "cgroup.subtree_control", "+" + controller);
            }
        }
    }

    private static void set(Path group, String file, String value) {
        Path target = group.resolve(file);
        try {
            if (Files.exists(target)) {
                Files.writeString(target, value);
            }
        } catch (IOException e) {
            LOG.warn("Failed to set {} to {}: {}", target, value, e.getMessage());
        }
    }

    /** Version 1: the hierarchies, each once although some have several names; and the unified one beside them. */
    private List<Path> hierarchies() throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
            for (Path entry : entries) {
                if (!Files.isSymbolicLink(entry) && Files.isDirectory(entry)) {
                    found.add(entry);
                }
            }
        }
        return found;
    }

    private static void removeTree(Path group) throws IOException {
        for (Path each : deepestFirst(group)) {
            Files.deleteIfExists(each);
        }
    }

    private static List<Path> deepestFirst(Path group) throws IOException {
        if (!Files.exists(group)) {
            return List.of();
        }
        try (Stream<Path> tree = Files.walk(group)) {
            return tree.filter(Files::isDirectory)
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (UncheckedIOException changing) {
            throw changing.getCause();
        }
    }
}
