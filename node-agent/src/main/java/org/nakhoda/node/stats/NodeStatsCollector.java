package org.nakhoda.node.stats;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RunningPod;
import org.nakhoda.node.stats.CgroupSample.Owner;

/** Collects the usage of the cgroups of the node and of what runs on it. A pod or container that goes meanwhile is left out. */
final class NodeStatsCollector {
    private static final String ROOT = "/";
    private static final String FIRST_PROCESS = "1";
    private static final String SELF = "self";

    private final CgroupStatsReader groups;
    private final PodCgroups names;
    private final ProcFs processes;

    NodeStatsCollector(CgroupStatsReader groups, PodCgroups names, ProcFs processes) {
        this.groups = groups;
        this.names = names;
        this.processes = processes;
    }

    /**
     * The machine as a whole.
     *
     * @param agentStarted when this process was
     * @param memory in bytes, as the others
     */
    record Host(Instant booted, Instant agentStarted, long memory, long swap, long usedSwap) {}

    NodeUsage measure(List<RunningPod> pods, Host host, Instant now) {
        CgroupSample root = groups.usage(ROOT)
                .map(usage -> new CgroupSample(
                        Owner.nobody(ROOT),
                        host.booted(),
                        usage.ofMachine(host.memory(), host.swap(), host.usedSwap()),
                        Optional.empty(),
                        processes.network(FIRST_PROCESS)))
                .orElseThrow(() -> new IllegalStateException("no cgroups are mounted on this machine"));
        List<CgroupSample> tiers = names.tiers().stream()
                .flatMap(tier -> measure(Owner.nobody(tier), host.booted()).stream())
                .toList();
        return new NodeUsage(
                now,
                root,
                tiers,
                agentGroup().flatMap(group -> measure(Owner.nobody(group), host.agentStarted())),
                pods.stream().flatMap(pod -> measure(pod).stream()).toList());
    }

    private Optional<String> agentGroup() {
        return processes.group(SELF).filter(group -> !group.equals(ROOT));
    }

    /** The processors' time that each group has used, and nothing else: cheap enough for every few seconds. */
    Map<String, Long> cpuNanos() {
        List<String> tiers = names.tiers();
        List<String> pods = tiers.stream()
                .flatMap(this::below)
                .filter(group -> !tiers.contains(group))
                .toList();
        Map<String, Long> nanos = new HashMap<>();
        Stream.of(
                        Stream.of(ROOT),
                        agentGroup().stream(),
                        tiers.stream(),
                        pods.stream(),
                        pods.stream().flatMap(this::below))
                .flatMap(some -> some)
                .forEach(group -> groups.cpuNanos(group).ifPresent(used -> nanos.put(group, used)));
        return nanos;
    }

    private Stream<String> below(String group) {
        return groups.children(group).stream().map(child -> group + "/" + child);
    }

    private Optional<NodeUsage.PodUsage> measure(RunningPod pod) {
        PodIdentity identity = pod.pod();
        for (QosClass qos : QosClass.values()) {
            String group = names.group(identity.uid(), qos);
            Optional<CgroupSample> whole =
                    measure(new Owner(group, "", "", "", identity.name(), identity.namespace()), pod.createdAt());
            if (whole.isPresent()) {
                return Optional.of(measureBelow(pod, whole.get()));
            }
        }
        return Optional.empty();
    }

    private NodeUsage.PodUsage measureBelow(RunningPod pod, CgroupSample whole) {
        PodIdentity identity = pod.pod();
        List<String> children = groups.children(whole.owner().id());
        Optional<CgroupSample> sandbox = find(children, pod.sandboxId())
                .flatMap(child -> measureWithProcesses(
                        new Owner(
                                whole.owner().id() + "/" + child,
                                pod.sandboxId(),
                                pod.sandboxImage(),
                                "",
                                identity.name(),
                                identity.namespace()),
                        pod.createdAt(),
                        true));
        List<CgroupSample> containers = new ArrayList<>();
        for (RunningPod.Member member : pod.containers()) {
            find(children, member.id())
                    .flatMap(child -> measureWithProcesses(
                            new Owner(
                                    whole.owner().id() + "/" + child,
                                    member.id(),
                                    member.image(),
                                    member.name(),
                                    identity.name(),
                                    identity.namespace()),
                            member.createdAt(),
                            false))
                    .ifPresent(containers::add);
        }
        return new NodeUsage.PodUsage(pod, whole, sandbox, containers);
    }

    /** The runtime names a group after the container, or makes it a scope of systemd: {@code cri-containerd-ID.scope}. */
    private static Optional<String> find(List<String> children, String id) {
        return children.stream()
                .filter(child -> child.equals(id) || child.endsWith("-" + id + ".scope"))
                .findFirst();
    }

    private Optional<CgroupSample> measure(Owner owner, Instant since) {
        return groups.usage(owner.id())
                .map(usage -> new CgroupSample(owner, since, usage, Optional.empty(), List.of()));
    }

    /** @param withNetwork for one group of each network only, so that sums are right */
    private Optional<CgroupSample> measureWithProcesses(Owner owner, Instant since, boolean withNetwork) {
        List<Long> members = groups.processes(owner.id());
        List<NetworkInterfaceUsage> network = withNetwork && !members.isEmpty()
                ? processes.network(members.get(0).toString())
                : List.of();
        Optional<ProcFs.OpenDescriptors> open = Optional.of(processes.open(members));
        return groups.usage(owner.id()).map(usage -> new CgroupSample(owner, since, usage, open, network));
    }
}
