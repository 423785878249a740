package org.nakhoda.node.stats;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.cgroup.CgroupStats;
import org.nakhoda.node.cgroup.CgroupStats.Share;
import org.nakhoda.node.cgroup.CgroupStats.Stall;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.stats.NodeUsage.PodUsage;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code /stats/summary}: the shape that the kubelet's API {@code stats/v1alpha1} calls Summary. */
final class StatsSummary {
    /** The interface that the pod network gives to pods, and most machines have as their first. */
    private static final String MAIN_INTERFACE = "eth0";

    private final NodeUsage usage;
    private final CpuUsageRateTracker rates;
    private final Optional<StorageSummary> storage;

    /** @param storage empty if only processors and memory were asked for */
    private StatsSummary(NodeUsage usage, CpuUsageRateTracker rates, Optional<StorageStats> storage) {
        this.usage = usage;
        this.rates = rates;
        this.storage = storage.map(disks -> new StorageSummary(disks, usage.time()));
    }

    /** A machine's processes. */
    record Processes(long limit, long running) {}

    static ObjectNode of(
            String nodeName,
            Processes processes,
            NodeUsage usage,
            CpuUsageRateTracker rates,
            Optional<StorageStats> storage) {
        StatsSummary summary = new StatsSummary(usage, rates, storage);
        ObjectNode whole = Json.object();
        summary.node(whole.putObject("node").put("nodeName", nodeName), processes);
        ArrayNode pods = whole.putArray("pods");
        usage.pods().stream().filter(pod -> !pod.containers().isEmpty()).forEach(pod -> summary.pod(pods, pod));
        return whole;
    }

    static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private void node(ObjectNode node, Processes processes) {
        ArrayNode system = node.putArray("systemContainers");
        usage.agent().ifPresent(agent -> used(system.addObject().put("name", "kubelet"), agent));
        usage.tiers().stream()
                .findFirst()
                .ifPresent(all -> used(system.addObject().put("name", "pods"), all));
        used(node, usage.root());
        if (node.get("memory") instanceof ObjectNode memory && memory.has("availableBytes")) {
            memory.put(
                    "availableBytes", Math.max(0, memory.get("availableBytes").asLong() - MachineInfo.hugePageBytes()));
        }
        if (storage.isPresent()) {
            network(node, usage.root().network());
            storage.get().node(node);
            node.putObject("rlimit")
                    .put("time", time(usage.time()))
                    .put("maxpid", processes.limit())
                    .put("curproc", processes.running());
        }
    }

    private void pod(ArrayNode pods, PodUsage pod) {
        PodIdentity identity = pod.pod().pod();
        ObjectNode entry = pods.addObject();
        entry.putObject("podRef")
                .put("name", identity.name())
                .put("namespace", identity.namespace())
                .put("uid", identity.uid());
        ArrayNode containers = entry.putArray("containers");
        for (CgroupSample container : pod.containers()) {
            ObjectNode one =
                    containers.addObject().put("name", container.owner().container());
            used(one, container);
            storage.ifPresent(disks -> disks.container(one, container.owner().name()));
        }
        used(entry, pod.group());
        if (storage.isPresent()) {
            pod.sandbox().ifPresent(sandbox -> network(entry, sandbox.network()));
            storage.get().pod(entry, pod);
            entry.putObject("process_stats")
                    .put(
                            "process_count",
                            pod.containers().stream()
                                    .mapToLong(container ->
                                            container.usage().tasks().processes())
                                    .sum());
        }
    }

    /** What every group has: its start, processors, memory, swap and, where the kernel tells, how long it waited. */
    private void used(ObjectNode entry, CgroupSample group) {
        String now = time(usage.time());
        entry.put("startTime", time(group.since()));
        CgroupStats used = group.usage();
        ObjectNode cpu = entry.putObject("cpu").put("time", now);
        rates.of(group.owner().id()).ifPresent(rate -> cpu.put("usageNanoCores", rate));
        cpu.put("usageCoreNanoSeconds", used.cpu().nanos());
        CgroupStats.Memory memory = used.memory();
        ObjectNode space = entry.putObject("memory").put("time", now);
        if (memory.limit() > 0) {
            space.put("availableBytes", Math.max(0, memory.limit() - memory.workingSet()));
        }
        space.put("usageBytes", memory.usage())
                .put("workingSetBytes", memory.workingSet())
                .put("rssBytes", memory.anonymous())
                .put("pageFaults", memory.pageFaults())
                .put("majorPageFaults", memory.majorPageFaults());
        ObjectNode swap = entry.putObject("swap").put("time", now);
        if (memory.swapLimit() > 0) {
            swap.put("swapAvailableBytes", Math.max(0, memory.swapLimit() - memory.swap()));
        }
        swap.put("swapUsageBytes", memory.swap());
        used.pressure().ifPresent(pressure -> {
            stall(cpu, pressure.cpu());
            stall(space, pressure.memory());
            stall(entry.putObject("io").put("time", now), pressure.io());
        });
    }

    private static void stall(ObjectNode entry, Stall stall) {
        ObjectNode psi = entry.putObject("psi");
        share(psi.putObject("full"), stall.full());
        share(psi.putObject("some"), stall.some());
    }

    private static void share(ObjectNode entry, Share share) {
        entry.put("total", share.totalMicros())
                .put("avg10", share.average10())
                .put("avg60", share.average60())
                .put("avg300", share.average300());
    }

    private void network(ObjectNode entry, List<NetworkInterfaceUsage> interfaces) {
        ObjectNode network = entry.putObject("network").put("time", time(usage.time()));
        interfaces.stream()
                .filter(one -> one.name().equals(MAIN_INTERFACE))
                .findFirst()
                .ifPresentOrElse(main -> passed(network, main), () -> network.put("name", ""));
        ArrayNode all = network.putArray("interfaces");
        interfaces.forEach(one -> passed(all.addObject(), one));
    }

    private static void passed(ObjectNode entry, NetworkInterfaceUsage network) {
        entry.put("name", network.name())
                .put("rxBytes", network.received().bytes())
                .put("rxErrors", network.received().errors())
                .put("txBytes", network.sent().bytes())
                .put("txErrors", network.sent().errors());
    }
}
