package org.nakhoda.node.dra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.node.cri.v1.CDIDevice;
import org.nakhoda.node.dra.v1.ClaimsRequest;
import org.nakhoda.node.dra.v1.DRAPluginGrpc;
import org.nakhoda.node.dra.v1.PrepareResponse;
import org.nakhoda.node.dra.v1.UnprepareResponse;
import org.nakhoda.node.dra.v1alpha1.DRAResourceHealthGrpc;
import org.nakhoda.node.dra.v1alpha1.HealthReport;
import org.nakhoda.node.dra.v1alpha1.WatchHealthRequest;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.grpc.UnixServer;
import org.nakhoda.node.plugin.RegisteredPlugin;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.topology.TopologyFixtures;

/** What Kubernetes' test driver cannot be made to do: fail, report of health, and speak nothing but v1beta1. */
class DraManagerTest {
    private static final String CLAIM = """
            metadata: {name: gpus, namespace: n, uid: u}
            status: {reservedFor: [{uid: first}, {uid: second}], allocation: {devices: {results: [{driver: gpu.example}]}}}
            """;

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Semaphore changes = new Semaphore(0);
    private final CompletableFuture<StreamObserver<HealthReport>> reports = new CompletableFuture<>();
    private volatile String fault = "";
    private volatile String claim = CLAIM;
    private volatile Instant now = Instant.EPOCH;

    @TempDir
    Path folder;

    private UnixServer driver;
    private DraDriverRegistry drivers;
    private ClaimPreparer preparations;
    private DraManager claims;

    private final ResourceClaimClient api = new ResourceClaimClient() {
        @Override
        public Optional<ResourceClaim> claim(String namespace, String name) {
            return Optional.of(
                    ClientSerialization.lean().unmarshal(Yaml.parse(claim).toString(), ResourceClaim.class));
        }

        @Override
        public Set<String> publishers() {
            return Set.of("gpu.example", "former.example");
        }

        @Override
        public void removeSlices(String name) {
            calls.add("remove " + name);
        }
    };

    private <R> io.grpc.ServerMethodDefinition<ClaimsRequest, R> beta(
            io.grpc.MethodDescriptor<ClaimsRequest, R> method, Supplier<R> result) {
        return io.grpc.ServerMethodDefinition.create(
                method.toBuilder()
                        .setFullMethodName(method.getFullMethodName().replace(".v1.", ".v1beta1."))
                        .build(),
                ServerCalls.asyncUnaryCall((request, answer) -> {
                    calls.add(method.getBareMethodName().replaceAll("Node|Resources", ""));
                    answer.onNext(result.get());
                    answer.onCompleted();
                }));
    }

    private PrepareResponse prepared() {
        PrepareResponse.Outcome.Builder outcome =
                PrepareResponse.Outcome.newBuilder().setError(fault);
        outcome.addDevicesBuilder()
                .setDeviceName("a")
                .addRequestNames("small/any")
                .addCdiDeviceIds("x/y=a");
        outcome.addDevicesBuilder().setDeviceName("b").addRequestNames("large").addCdiDeviceIds("x/y=b");
        return PrepareResponse.newBuilder().putClaims("u", outcome.build()).build();
    }

    @BeforeEach
    void aDriver() throws Exception {
        ServerServiceDefinition service = ServerServiceDefinition.builder(
                        "k8s.io.kubelet.pkg.apis.dra.v1beta1.DRAPlugin")
                .addMethod(beta(DRAPluginGrpc.getNodePrepareResourcesMethod(), this::prepared))
                .addMethod(beta(DRAPluginGrpc.getNodeUnprepareResourcesMethod(), () -> UnprepareResponse.newBuilder()
                        .putClaims(
                                "u",
                                UnprepareResponse.Outcome.newBuilder()
                                        .setError(fault)
                                        .build())
                        .build()))
                .build();
        driver = new UnixServer(
                folder.resolve("dra.sock"),
                executor,
                () -> service,
                new DRAResourceHealthGrpc.DRAResourceHealthImplBase() {
                    @Override
                    public void nodeWatchResources(WatchHealthRequest request, StreamObserver<HealthReport> answer) {
                        reports.complete(answer);
                    }
                });
        agent("boot");
    }

    private void agent(String boot) throws Exception {
        Optional.ofNullable(drivers).ifPresent(DraDriverRegistry::close);
        drivers = new DraDriverRegistry(api, executor, () -> now);
        preparations = new ClaimPreparer(drivers, api, folder.resolve("claims"), boot);
        claims = new DraManager(
                preparations, drivers, new DraManager.Dependencies(executor, PodEvents.NONE, uid -> {}, uid -> false));
        drivers.register(new RegisteredPlugin("gpu.example", folder.resolve("dra.sock"), List.of("v1beta1.DRAPlugin")));
        drivers.onChange(changes::release);
    }

    @AfterEach
    void end() {
        drivers.close();
        driver.close();
        executor.shutdown();
    }

    private static Pod pod(String uid) {
        return TopologyFixtures.pod("""
                metadata: {uid: %s, namespace: n}
                spec:
                  resourceClaims: [{name: g, resourceClaimName: gpus}]
                  containers:
                  - {name: all, resources: {claims: [{name: g}]}}
                  - {name: small, resources: {claims: [{name: g, request: small}]}}
                  - {name: none}
                """.formatted(uid));
    }

    private List<String> devices(String uid, String container) throws ResourceAllocationException {
        return TopologyFixtures.equipped(claims, pod(uid), container).getCDIDevicesList().stream()
                .map(CDIDevice::getName)
                .toList();
    }

    @Test
    void a_shared_claim_is_prepared_once_a_boot_and_undone_after_its_last_pod() throws Exception {
        preparations.prepare(pod("first"));
        agent("boot");
        assertThat(claims.prepare(pod("first"))).isTrue();
        preparations.prepare(pod("second"));
        assertThat(devices("second", "all")).containsExactly("x/y=a", "x/y=b");
        assertThat(devices("second", "small")).containsExactly("x/y=a");
        assertThat(devices("second", "none")).isEmpty();
        preparations.unprepare("first");
        assertThat(calls).containsExactly("Prepare");

        agent("next boot");
        preparations.prepare(pod("second"));
        preparations.unprepare("second");
        assertThat(calls).containsExactly("Prepare", "Prepare", "Unprepare");
        assertThat(folder.resolve("claims")).doesNotExist();
    }

    @Test
    void a_driver_that_has_failed_halfway_hears_of_the_end_and_holds_the_pod_until_it_agrees() throws Exception {
        assertThatThrownBy(() -> preparations.prepare(pod("stranger"))).hasMessageContaining("reserved for this pod");
        fault = "on fire";
        assertThatThrownBy(() -> preparations.prepare(pod("first"))).hasMessageContaining("on fire");
        assertThat(preparations.areDone(pod("first"))).isFalse();

        agent("boot");
        assertThatThrownBy(() -> preparations.unprepare("first")).hasMessageContaining("on fire");
        fault = "";
        preparations.unprepare("first");
        assertThat(calls).containsExactly("Prepare", "Unprepare", "Unprepare");
    }

    @Test
    void a_replaced_claim_waits_until_the_old_one_is_unprepared() throws Exception {
        preparations.prepare(pod("first"));
        claim = CLAIM.replace("uid: u}", "uid: new}");

        assertThatThrownBy(() -> preparations.prepare(pod("second")))
                .hasMessageContaining("different UID u still exists");
        assertThat(calls).containsExactly("Prepare");
    }

    private String health() {
        PodStatus status = new PodStatusBuilder()
                .addNewContainerStatus()
                .withName("small")
                .endContainerStatus()
                .build();
        claims.report(pod("first"), status);
        var claim = status.getContainerStatuses()
                .get(0)
                .getAllocatedResourcesStatus()
                .get(0);
        var device = claim.getResources().get(0);
        return claim.getName() + " " + device.getResourceID() + " " + device.getHealth() + " " + device.getMessage();
    }

    @Test
    void health_holds_for_a_while_and_slices_go_when_their_driver_stays_away() throws Exception {
        preparations.prepare(pod("first"));
        HealthReport.Builder report = HealthReport.newBuilder();
        report.addDevicesBuilder()
                .setHealth(HealthReport.Health.UNHEALTHY)
                .setMessage("hot")
                .getDeviceBuilder()
                .setDeviceName("a");
        reports.get(1, TimeUnit.MINUTES).onNext(report.build());
        assertThat(changes.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        drivers.look();
        assertThat(health()).isEqualTo("claim:g/small x/y=a Unhealthy hot");
        assertThat(calls).containsExactly("Prepare");

        now = now.plusSeconds(31);
        drivers.look();
        assertThat(health()).isEqualTo("claim:g/small x/y=a Unknown null");
        assertThat(calls).containsExactly("Prepare", "remove former.example");
    }
}
