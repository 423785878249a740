package org.nakhoda.node.registration;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.ContainerImageBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.RuntimeCondition;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.spec.HugePages;

/** Builds the Node object and its status. Pure but for the facts about the machine. */
final class NodeObjectBuilder {

    /** What the scheduler and the API server ask a node for before they give it such pods. The API wants them sorted. */
    private static final List<String> FEATURES = List.of(
            "InPlacePodLevelResourcesVerticalScaling",
            "InPlacePodVerticalScalingInitContainers",
            "RestartAllContainersOnContainerExits");

    private static final Taint UNINITIALIZED =
            new Taint("NoSchedule", "node.cloudprovider.kubernetes.io/uninitialized", null, "true");

    private static final int MOST_IMAGES = 50;
    private static final Set<String> OWN_CONDITIONS = Stream.concat(
                    Stream.of(PressureCondition.values()).map(PressureCondition::type), Stream.of("Ready"))
            .collect(Collectors.toUnmodifiableSet());
    private static final ConditionAccessor<NodeCondition> CONDITIONS = new ConditionAccessor<>(
            NodeCondition::getType,
            NodeCondition::getStatus,
            NodeCondition::getLastTransitionTime,
            (condition, time) -> new NodeConditionBuilder(condition)
                    .withLastTransitionTime(time)
                    .build());

    private final String name;
    private final List<String> addresses;
    private final int port;
    private final String runtimeVersion;
    private final NodeSettings settings;

    /**
     * @param addresses the first one is the one that everybody uses
     * @param port of the agent's own server
     * @param runtimeVersion such as {@code containerd://1.6.20}
     */
    NodeObjectBuilder(String name, List<String> addresses, int port, String runtimeVersion, NodeSettings settings) {
        this.settings = settings;
        this.name = name;
        this.addresses = List.copyOf(addresses);
        this.port = port;
        this.runtimeVersion = runtimeVersion;
    }

    /** What is measured anew each time.  */
    record Measurements(
            List<RuntimeCondition> runtime, List<Image> images, MachineHealth health, long diskTotal, Instant now) {}

    Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("beta.kubernetes.io/arch", MachineInfo.architecture());
        labels.put("beta.kubernetes.io/os", "linux");
        labels.put("kubernetes.io/arch", MachineInfo.architecture());
        labels.put("kubernetes.io/hostname", name);
        labels.put("kubernetes.io/os", "linux");
        labels.putAll(settings.registration().labels());
        return labels;
    }

    /** Then a cloud controller manager owns the node's addresses, once it is registered. */
    boolean hasCloudProvider() {
        return settings.registration().externalCloudProvider();
    }

    /** Tells a cloud controller manager which addresses have to come first. */
    Map<String, String> annotations() {
        return hasCloudProvider()
                ? Map.of("alpha.kubernetes.io/provided-node-ip", String.join(",", addresses))
                : Map.of();
    }

    Node node(NodeStatus status) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels())
                .withAnnotations(annotations())
                .endMetadata()
                .withNewSpec()
                .withProviderID(
                        settings.registration().providerId().isEmpty()
                                ? null
                                : settings.registration().providerId())
                .withTaints(settings.registration().taints().stream()
                        .map(taint -> new Taint(taint.effect(), taint.key(), null, taint.value()))
                        .toList())
                .addAllToTaints(hasCloudProvider() ? List.of(UNINITIALIZED) : List.of())
                .endSpec()
                .withStatus(status)
                .build();
    }

    NodeStatus status(NodeStatus before, Measurements measured) {
        long cpu = 1000L * MachineInfo.processors();
        long memory = MachineInfo.memoryBytes();
        ResourceList reserved = settings.reserved();
        Map<HugePages, Long> hugePages = MachineInfo.hugePages();
        long setAside = MachineInfo.hugePageBytes();
        Map<String, Quantity> capacity = resources(cpu, memory, measured.diskTotal, hugePages);
        Map<String, Quantity> allocatable = resources(
                cpu - reserved.get("cpu").milliValue(),
                memory
                        - setAside
                        - reserved.get("memory").value()
                        - settings.threshold(NodeSettings.Signal.MEMORY, memory),
                measured.diskTotal
                        - reserved.get("ephemeral-storage").value()
                        - settings.threshold(NodeSettings.Signal.NODE_BYTES, measured.diskTotal),
                hugePages);
        return new NodeStatusBuilder()
                .withAddresses(addresses.stream()
                        .map(address -> new NodeAddress(address, "InternalIP"))
                        .toList())
                .addNewAddress(name, "Hostname")
                .withCapacity(capacity)
                .withAllocatable(allocatable)
                .withConditions(conditions(before, measured))
                .withNewDaemonEndpoints()
                .withNewKubeletEndpoint(port)
                .endDaemonEndpoints()
                .withNewNodeInfo()
                .withArchitecture(MachineInfo.architecture())
                .withBootID(MachineInfo.bootId())
                .withContainerRuntimeVersion(runtimeVersion)
                .withKernelVersion(MachineInfo.kernel())
                .withKubeProxyVersion("")
                .withKubeletVersion(NodeRegistration.VERSION)
                .withMachineID(MachineInfo.machineId())
                .withOperatingSystem("linux")
                .withOsImage(MachineInfo.osImage())
                .withSystemUUID(MachineInfo.systemUuid())
                .endNodeInfo()
                .withDeclaredFeatures(FEATURES)
                .withImages(images(measured.images))
                .build();
    }

    private Map<String, Quantity> resources(long milliCpu, long memory, long disk, Map<HugePages, Long> hugePages) {
        Map<String, Quantity> resources = new LinkedHashMap<>();
        resources.put(
                "cpu",
                new Quantity(org.nakhoda.api.quantity.Quantity.ofMilli(Math.max(0, milliCpu))
                        .toString()));
        resources.put("ephemeral-storage", new Quantity(Math.max(0, disk) / 1024 + "Ki"));
        hugePages.forEach((size, bytes) -> resources.put(
                size.resource(),
                new Quantity(org.nakhoda.api.quantity.Quantity.ofBytes(bytes).toString())));
        resources.put("memory", new Quantity(Math.max(0, memory) / 1024 + "Ki"));
        resources.put("pods", new Quantity(Integer.toString(settings.mostPods())));
        return resources;
    }

    /** What others say about the node, such as its network, is theirs to write. */
    private static List<NodeCondition> conditions(NodeStatus before, Measurements measured) {
        List<NodeCondition> result = before == null || before.getConditions() == null
                ? List.of()
                : before.getConditions().stream()
                        .filter(condition -> OWN_CONDITIONS.contains(condition.getType())
                                || measured.health.problems().stream()
                                        .anyMatch(problem -> problem.getType().equals(condition.getType())))
                        .toList();
        for (NodeCondition problem : measured.health.problems()) {
            result = CONDITIONS.with(
                    result,
                    condition(
                            problem.getType(),
                            problem.getStatus().equals(ConditionAccessor.TRUE),
                            problem.getReason(),
                            problem.getMessage(),
                            measured.now));
        }
        for (PressureCondition kind : PressureCondition.values()) {
            boolean holds = measured.health.pressures().contains(kind);
            PressureCondition.Wording words = kind.words(holds);
            result = CONDITIONS.with(
                    result,
                    condition(
                            kind.type(),
                            holds,
                            "KubeletHas" + words.reason(),
                            "kubelet has " + words.text(),
                            measured.now));
        }
        return CONDITIONS.with(result, ready(measured));
    }

    private static NodeCondition ready(Measurements measured) {
        List<String> faults = new ArrayList<>();
        for (String required : List.of("RuntimeReady", "NetworkReady")) {
            measured.runtime.stream()
                    .filter(c -> c.getType().equals(required))
                    .findFirst()
                    .ifPresentOrElse(
                            c -> {
                                if (!c.getStatus()) {
                                    faults.add("container runtime "
                                            + (required.equals("NetworkReady") ? "network " : "")
                                            + "not ready: " + required + "=false reason:" + c.getReason() + " message:"
                                            + c.getMessage());
                                }
                            },
                            () -> faults.add("container runtime does not report the condition " + required));
        }
        if (measured.health.shuttingDown()) {
            faults.add("node is shutting down");
        }
        return faults.isEmpty()
                ? condition("Ready", true, "KubeletReady", "kubelet is posting ready status", measured.now)
                : condition("Ready", false, "KubeletNotReady", String.join(", ", faults), measured.now);
    }

    private static NodeCondition condition(String type, boolean holds, String reason, String message, Instant now) {
        return new NodeConditionBuilder()
                .withType(type)
                .withStatus(holds ? ConditionAccessor.TRUE : ConditionAccessor.FALSE)
                .withReason(reason)
                .withMessage(message)
                .withLastHeartbeatTime(Timestamps.time(now))
                .withLastTransitionTime(Timestamps.time(now))
                .build();
    }

    /** The largest first: the scheduler prefers nodes that need not pull much. */
    private static List<ContainerImage> images(List<Image> images) {
        return images.stream()
                .sorted(Comparator.comparingLong(Image::getSize).reversed())
                .limit(MOST_IMAGES)
                .map(image -> {
                    List<String> names = new ArrayList<>(image.getRepoDigestsList());
                    names.addAll(image.getRepoTagsList());
                    return new ContainerImageBuilder()
                            .withNames(names)
                            .withSizeBytes(image.getSize())
                            .build();
                })
                .filter(image -> !image.getNames().isEmpty())
                .toList();
    }

    static boolean isReady(NodeStatus status) {
        return CONDITIONS.is(status.getConditions(), "Ready", ConditionAccessor.TRUE);
    }

    /** The reasons of the events that tell of a change of pressure or readiness. */
    static List<String> news(NodeStatus before, NodeStatus after) {
        List<String> reasons = new ArrayList<>();
        for (PressureCondition kind : PressureCondition.values()) {
            boolean holds = CONDITIONS.is(after.getConditions(), kind.type(), ConditionAccessor.TRUE);
            if (holds != CONDITIONS.is(before.getConditions(), kind.type(), ConditionAccessor.TRUE)) {
                reasons.add("NodeHas" + kind.words(holds).reason());
            }
        }
        if (isReady(before) && !isReady(after)) {
            reasons.add("NodeNotReady");
        }
        return reasons;
    }

    static boolean isUnknown(NodeStatus status) {
        return CONDITIONS.is(status.getConditions(), "Ready", "Unknown");
    }

    /** Whether two statuses differ in more than the time at which they were measured. */
    static boolean differ(NodeStatus a, NodeStatus b) {
        return !timeless(a).equals(timeless(b));
    }

    private static NodeStatus timeless(NodeStatus status) {
        return new NodeStatusBuilder(status)
                .withConditions(status.getConditions().stream()
                        .map(c -> new NodeConditionBuilder(c)
                                .withLastHeartbeatTime(null)
                                .build())
                        .toList())
                .build();
    }
}
