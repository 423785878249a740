package org.nakhoda.node.deviceplugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.node.topology.TopologyFixtures.equipped;
import static org.nakhoda.node.topology.TopologyFixtures.pod;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyScope;
import org.nakhoda.node.deviceplugin.v1beta1.AllocateRequest;
import org.nakhoda.node.deviceplugin.v1beta1.AllocateResponse;
import org.nakhoda.node.deviceplugin.v1beta1.ContainerAllocateResponse;
import org.nakhoda.node.deviceplugin.v1beta1.DeviceIds;
import org.nakhoda.node.deviceplugin.v1beta1.DevicePluginGrpc;
import org.nakhoda.node.deviceplugin.v1beta1.DevicePluginOptions;
import org.nakhoda.node.deviceplugin.v1beta1.Empty;
import org.nakhoda.node.deviceplugin.v1beta1.ListAndWatchResponse;
import org.nakhoda.node.deviceplugin.v1beta1.PreStartContainerRequest;
import org.nakhoda.node.deviceplugin.v1beta1.PreferredAllocationRequest;
import org.nakhoda.node.deviceplugin.v1beta1.PreferredAllocationResponse;
import org.nakhoda.node.deviceplugin.v1beta1.RegisterRequest;
import org.nakhoda.node.deviceplugin.v1beta1.RegistrationGrpc;
import org.nakhoda.node.grpc.UnixChannel;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.resourcemanager.CompositeResourceManager;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.topology.TopologyManager;

/** With a plugin that has what Kubernetes' sample lacks: preferences, NUMA nodes, failing devices. Its a and b lie on node 0, c and d on 1. */
class DevicePluginManagerTest {
    private static final String GPU = "example.com/gpu";

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Semaphore changes = new Semaphore(0);
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private volatile Instant now = Instant.EPOCH;
    private volatile StreamObserver<ListAndWatchResponse> listing;
    private boolean preStart;

    @TempDir
    Path folder;

    private NodeResourceManager node;

    private final class Gpus extends DevicePluginGrpc.DevicePluginImplBase {
        @Override
        public void getDevicePluginOptions(Empty request, StreamObserver<DevicePluginOptions> answer) {
            reply(
                    answer,
                    DevicePluginOptions.newBuilder()
                            .setGetPreferredAllocationAvailable(true)
                            .setPreStartRequired(preStart)
                            .build());
        }

        @Override
        public void listAndWatch(Empty request, StreamObserver<ListAndWatchResponse> answer) {
            listing = answer;
            list("");
        }

        /** The last ones, after one that it does not have. */
        @Override
        public void getPreferredAllocation(
                PreferredAllocationRequest request, StreamObserver<PreferredAllocationResponse> answer) {
            DeviceIds.Builder ids = DeviceIds.newBuilder().addIds("x");
            request.getContainerRequests(0).getAvailableList().stream()
                    .sorted(Comparator.reverseOrder())
                    .forEach(ids::addIds);
            reply(
                    answer,
                    PreferredAllocationResponse.newBuilder()
                            .addContainerResponses(ids)
                            .build());
        }

        @Override
        public void allocate(AllocateRequest request, StreamObserver<AllocateResponse> answer) {
            String ids = String.join(
                    "", new TreeSet<>(request.getContainerRequests(0).getIdsList()));
            calls.add("allocate " + ids);
            reply(
                    answer,
                    AllocateResponse.newBuilder()
                            .addContainerResponses(
                                    ContainerAllocateResponse.newBuilder().putEnvs("GPUS", ids))
                            .build());
        }

        @Override
        public void preStartContainer(PreStartContainerRequest request, StreamObserver<Empty> answer) {
            calls.add("prestart " + String.join("", request.getIdsList()));
            reply(answer, Empty.getDefaultInstance());
        }

        private <T> void reply(StreamObserver<T> answer, T value) {
            answer.onNext(value);
            answer.onCompleted();
        }
    }

    private void list(String broken) {
        ListAndWatchResponse.Builder list = ListAndWatchResponse.newBuilder();
        for (String id : List.of("a", "b", "c", "d")) {
            list.addDevicesBuilder()
                    .setId(id)
                    .setHealth(broken.contains(id) ? "Unhealthy" : "Healthy")
                    .getTopologyBuilder()
                    .addNodesBuilder()
                    .setId("ab".contains(id) ? 0 : 1);
        }
        listing.onNext(list.build());
    }

    private void agent(TopologyPolicy policy, String boot) throws Exception {
        closeAll();
        DeviceInventory inventory = new DeviceInventory(folder.resolve("plugins"), executor, () -> now);
        open.push(inventory);
        inventory.onChange(resource -> changes.release());
        DevicePluginManager devices = new DevicePluginManager(inventory, folder.resolve("devices"), boot, uid -> {});
        node = new CompositeResourceManager(
                List.of(new TopologyManager(policy, TopologyScope.CONTAINER, Set.of(0, 1), List.of(devices)), devices));
        open.push(DevicePluginRegistrationServer.open(folder, inventory, executor));
    }

    private void plugin() throws Exception {
        open.addLast(new UnixServer(folder.resolve("device-plugins/gpu.sock"), executor, new Gpus()));
        register("v1beta1", "gpu.sock", GPU);
        awaitChange();
    }

    private void register(String version, String endpoint, String resource) {
        try (UnixChannel channel = new UnixChannel(folder.resolve("device-plugins/kubelet.sock"), executor)) {
            RegistrationGrpc.newBlockingStub(channel.channel())
                    .register(RegisterRequest.newBuilder()
                            .setVersion(version)
                            .setEndpoint(endpoint)
                            .setResourceName(resource)
                            .build());
        }
    }

    private void awaitChange() throws InterruptedException {
        assertThat(changes.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    private void closeAll() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @AfterEach
    void end() throws Exception {
        closeAll();
        executor.shutdown();
    }

    private String gpus(String uid, String... containers) throws ResourceAllocationException {
        Pod pod = pod(
                uid,
                Stream.of(containers)
                        .map(one -> one.replaceFirst("\\d", GPU + ": $0"))
                        .toArray(String[]::new));
        Optional<NodeResourceManager.Rejection> refusal = node.allot(pod);
        List<String> given = new ArrayList<>();
        for (int i = 0; refusal.isEmpty() && i < containers.length; i++) {
            given.add(equipped(node, pod, "c" + i).getEnvs(0).getValue().toStringUtf8());
        }
        return refusal.map(NodeResourceManager.Rejection::reason).orElse(String.join(" ", given));
    }

    private String counts() {
        NodeStatus status = new NodeStatus();
        node.report(status);
        return status.getAllocatable().get(GPU) + " of " + status.getCapacity().get(GPU);
    }

    private String health(String uid) {
        PodStatus status = new PodStatusBuilder()
                .addNewContainerStatus()
                .withName("c0")
                .endContainerStatus()
                .build();
        node.report(pod(uid, ""), status);
        return status.getContainerStatuses()
                .get(0)
                .getAllocatedResourcesStatus()
                .get(0)
                .getResources()
                .get(0)
                .getHealth();
    }

    @Test
    void containers_get_what_the_plugin_prefers_and_what_init_containers_leave_but_not_what_sidecars_hold()
            throws Exception {
        agent(TopologyPolicy.NONE, "boot");
        plugin();

        assertThat(gpus("first", "init 2", "sidecar 1", "2")).isEqualTo("cd c bd");
        assertThat(gpus("second", "1", "1")).isEqualTo("UnexpectedAdmissionError");
        assertThat(gpus("third", "1")).isEqualTo("a");
        node.release("first");
        assertThat(gpus("fourth", "3")).isEqualTo("bcd");
    }

    @Test
    void devices_lie_on_one_node_if_the_policy_says_so() throws Exception {
        agent(TopologyPolicy.SINGLE_NUMA_NODE, "boot");
        plugin();

        assertThat(gpus("large", "3")).isEqualTo("TopologyAffinityError");
        assertThat(gpus("first", "1")).isEqualTo("b");
        assertThat(gpus("second", "2")).isEqualTo("cd");
    }

    @Test
    void node_and_pods_tell_of_devices_that_fail_and_of_a_plugin_that_stays_away() throws Exception {
        agent(TopologyPolicy.NONE, "boot");
        plugin();
        gpus("first", "1");
        assertThat(counts() + " " + health("first")).isEqualTo("4 of 4 Healthy");

        list("cd");
        awaitChange();
        assertThat(counts() + " " + health("first")).isEqualTo("2 of 4 Unhealthy");
        assertThat(gpus("second", "1")).isEqualTo("b");

        open.removeLast().close();
        awaitChange();
        assertThat(counts() + " " + health("first")).isEqualTo("0 of 4 Unknown");
        now = now.plusSeconds(301);
        assertThat(counts()).isEqualTo("0 of 0");
    }

    @Test
    void an_answer_outlasts_the_agent_but_not_the_machines_boot() throws Exception {
        agent(TopologyPolicy.NONE, "boot");
        plugin();
        gpus("first", "1");

        agent(TopologyPolicy.NONE, "boot");
        assertThat(counts()).isEqualTo("0 of 4");
        assertThat(gpus("first", "1")).isEqualTo("d");
        assertThat(gpus("second", "1")).isEqualTo("UnexpectedAdmissionError");

        agent(TopologyPolicy.NONE, "next boot");
        assertThatThrownBy(() -> gpus("first", "1")).hasMessageContaining("not being registered");
        preStart = true;
        plugin();
        gpus("first", "1");
        gpus("first", "1");
        assertThat(calls).containsExactly("allocate d", "allocate d", "prestart d", "prestart d");
    }

    @Test
    void a_registration_is_refused_by_the_field_at_fault_and_a_socket_in_use_is_left_alone() throws Exception {
        agent(TopologyPolicy.NONE, "boot");

        assertThatThrownBy(() -> DevicePluginRegistrationServer.open(folder, null, executor))
                .hasMessageContaining("another process listens");
        assertThatThrownBy(() -> register("v2", "gpu.sock", GPU)).hasMessageContaining("version: ");
        assertThatThrownBy(() -> register("v1beta1", "../gpu.sock", GPU)).hasMessageContaining("endpoint: ");
        for (String name :
                List.of("cpu", "kubernetes.io/gpu", "x.kubernetes.io/gpu", "requests.example.com/gpu", "a/b/c")) {
            assertThatThrownBy(() -> register("v1beta1", "gpu.sock", name)).hasMessageContaining("resource_name: ");
        }
    }
}
