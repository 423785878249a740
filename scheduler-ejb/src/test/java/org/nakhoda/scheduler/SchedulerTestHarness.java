package org.nakhoda.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.resource.v1.AllocatedDeviceStatus;
import io.fabric8.kubernetes.api.model.resource.v1.AllocatedDeviceStatusBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.patch.MergePatch;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.cycle.Preemptor;
import org.nakhoda.scheduler.cycle.Scheduler;
import org.nakhoda.scheduler.cycle.SchedulerMetrics;
import org.nakhoda.scheduler.cycle.SchedulingReporter;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.device.ExtendedResourceClaim;
import org.nakhoda.scheduler.explain.SchedulingExplanation;
import org.nakhoda.scheduler.explain.SchedulingSimulation;
import org.nakhoda.scheduler.extender.HttpExtender;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Extender;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.plugin.ClaimBindingChoice;
import org.nakhoda.scheduler.plugin.DynamicResources;
import org.nakhoda.scheduler.profile.PluginContext;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.queue.RequeuePosition;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.JsonNode;

/**
 * A whole scheduler on one thread, and what stands at its edge to the API. Objects are written in YAML's flow style. Time stands still
 * unless it is moved, so that a pod which waits is woken by events or not at all.
 */
public final class SchedulerTestHarness
        implements SchedulingReporter, Preemptor, BindingPlugin, DynamicResources.Binder {
    public final FakeStorage storage = new FakeStorage();
    public final DeviceCache devices = new DeviceCache();
    public final List<PodDisruptionBudget> budgets = new ArrayList<>();
    public final Map<String, Node> nodes = new TreeMap<>();
    public final Map<String, Pod> pods = new TreeMap<>();

    /** Are terminating until they are {@linkplain #delete deleted}. */
    public final List<String> victims = new ArrayList<>();

    public final List<ClaimBindingChoice> chosenVolumes = new ArrayList<>();
    public final Map<String, Optional<String>> nominations = new HashMap<>();

    /** What claims to volumes wait for. */
    public CompletableFuture<Void> volumes = CompletableFuture.completedFuture(null);

    /** Sees each binding before it is made. */
    public BiConsumer<Pod, String> judge = (pod, node) -> {};

    /** The selector of every pod's service. */
    public String service = "";

    public Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private final MetricRegistry metrics = new MetricRegistry();
    private final Map<String, SchedulingDecision> decisions = new HashMap<>();
    private final Map<String, String> messages = new ConcurrentHashMap<>();
    private final SchedulerConfiguration configuration;
    private final PluginContext around;
    private final Scheduler scheduler;
    private int version;

    public SchedulerTestHarness() {
        this("");
    }

    /** @param configuration the lines of the file below its kind */
    public SchedulerTestHarness(String configuration) {
        this.configuration = SchedulerConfiguration.parse(
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + configuration);
        this.around = new PluginContext(
                storage,
                devices,
                pod -> LabelSelector.parse(service),
                namespace -> budgets,
                this.configuration.extenders().stream()
                        .<Extender>map(one ->
                                new HttpExtender(one, pod -> json(pods.get(pod.name())), name -> json(nodes.get(name))))
                        .toList(),
                (choices, node, timeout) -> {
                    chosenVolumes.addAll(choices);
                    return volumes;
                },
                this,
                this);
        this.scheduler = new Scheduler(
                this.configuration,
                around,
                this,
                this,
                Runnable::run,
                new SchedulerMetrics(metrics, () -> now),
                () -> now);
    }

    public String metrics() {
        return metrics.scrape();
    }

    public static <T extends HasMetadata> T read(Class<T> kind, String yaml) {
        return ClientSerialization.reader(kind).apply(Json.bytes(Yaml.parse(yaml)));
    }

    private static JsonNode json(Object object) {
        return Json.parse(ClientSerialization.lean().asJson(object));
    }

    private static <T extends HasMetadata> T merged(Class<T> kind, String base, String... patches) {
        JsonNode whole = Yaml.parse(base);
        for (String patch : patches) {
            whole = new MergePatch(Yaml.parse("{" + patch + "}")).apply(whole);
        }
        return ClientSerialization.reader(kind).apply(Json.bytes(whole));
    }

    /** With 4 processors and 8 GiB, unless the patches say otherwise. */
    public SchedulerTestHarness node(String name, String... patches) {
        return node(merged(Node.class, """
                metadata: {name: '%1$s', labels: {kubernetes.io/hostname: '%1$s'}}
                spec: {}
                status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
                """.formatted(name), patches));
    }

    public SchedulerTestHarness node(Node node) {
        nodes.put(node.getMetadata().getName(), node);
        scheduler.sightings().nodeSeen(node);
        return settle();
    }

    public SchedulerTestHarness removeNode(String name) {
        scheduler.sightings().nodeGone(nodes.remove(name));
        return settle();
    }

    public static String labels(String labels) {
        return "metadata: {labels: {" + labels + "}}";
    }

    public static String spec(String fields) {
        return "spec: {" + fields + "}";
    }

    public static String requests(String amounts) {
        return spec("containers: [{name: main, image: app, resources: {requests: {" + amounts + "}}}]");
    }

    public static String on(String node) {
        return spec("nodeName: '" + node + "'");
    }

    /** One that asks for nothing, unless the patches say otherwise. */
    public SchedulerTestHarness pod(String name, String... patches) {
        return pod(merged(Pod.class, """
                metadata: {name: '%1$s', namespace: default, uid: uid-%1$s}
                spec: {schedulerName: default-scheduler, containers: [{name: main, image: app}]}
                status: {phase: Pending}
                """.formatted(name), patches));
    }

    public SchedulerTestHarness pod(Pod pod) {
        show(pod);
        return settle();
    }

    private void show(Pod pod) {
        pods.put(pod.getMetadata().getName(), pod);
        scheduler.sightings().podSeen(pod);
    }

    public SchedulerTestHarness delete(String pod) {
        victims.remove(pod);
        scheduler.sightings().podGone(pods.remove(pod));
        return settle();
    }

    public SchedulerTestHarness namespace(String name, Map<String, String> labels) {
        scheduler.sightings().namespaceSeen(name, labels);
        return settle();
    }

    /** An object of storage or of devices comes or changes. */
    public <T extends HasMetadata> SchedulerTestHarness put(Class<T> kind, String yaml) {
        put(read(kind, yaml));
        return settle();
    }

    /** As the driver does it. */
    public SchedulerTestHarness setCondition(String claim, String type) {
        ResourceClaim before = devices.claim(new ObjectName("default", claim)).orElseThrow();
        var device =
                before.getStatus().getAllocation().getDevices().getResults().get(0);
        AllocatedDeviceStatus status = new AllocatedDeviceStatusBuilder()
                .withDriver(device.getDriver())
                .withPool(device.getPool())
                .withDevice(device.getDevice())
                .withConditions(new Condition(null, "by the story", null, "Told", "True", type))
                .build();
        put(new ResourceClaimBuilder(before)
                .editStatus()
                .withDevices(status)
                .endStatus()
                .build());
        return settle();
    }

    private void put(HasMetadata object) {
        object.getMetadata().setResourceVersion(Integer.toString(++version));
        ClusterEvent event = new ClusterEvent.Other(ClusterEvent.Kind.DEVICES);
        if (object instanceof ResourceClaim claim) {
            devices.setClaim(claim, true);
        } else if (object instanceof DeviceTaintRule rule) {
            devices.setTaintRule(rule, true);
        } else if (object instanceof ResourceSlice slice) {
            devices.setSlice(slice, true);
        } else if (object instanceof DeviceClass deviceClass) {
            devices.setClass(deviceClass, true);
            event = ClusterEvent.DEVICE_CLASS;
        } else {
            storage.put(object);
            event = object instanceof PersistentVolumeClaim
                    ? new ClusterEvent.ClaimChanged(ObjectName.of(object))
                    : new ClusterEvent.Other(ClusterEvent.Kind.STORAGE);
        }
        scheduler.sightings().changed(event);
    }

    /** Until no pod is to be tried. */
    public SchedulerTestHarness settle() {
        try {
            for (int attempts = 0; scheduler.scheduleOne(Duration.ZERO); attempts++) {
                assertThat(attempts).as("attempts without an end").isLessThan(10_000);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return this;
    }

    /** Null while it waits. */
    public String where(String pod) {
        return pods.get(pod).getSpec().getNodeName();
    }

    /** The last message. */
    public String why(String pod) {
        assertThat(where(pod)).as("the node of %s", pod).isNull();
        return messages.get(pod);
    }

    /** Each node's reasons and what would help, as the subresource gets them. */
    public List<String> remedies(String pod) {
        SchedulingDecision.Unschedulable refused = (SchedulingDecision.Unschedulable) decisions.get(pod);
        JsonNode told = new SchedulingExplanation(PodInfo.of(pods.get(pod)), now)
                .unschedulable(refused, "", Optional.empty())
                .json();
        return told.at("/decisions/0/refusals")
                .valueStream()
                .flatMap(refusal -> refusal.path("nodes").valueStream())
                .map(node -> node.path("name").asString() + ": "
                        + node.path("remedy").asString())
                .toList();
    }

    public SchedulingDecision.Placed placed(String pod) {
        return (SchedulingDecision.Placed) decisions.get(pod);
    }

    /** One plugin's, times its weight, by node. */
    public Map<String, Long> scores(String pod, String plugin) {
        return placed(pod).candidates().stream()
                .filter(one -> one.scores().containsKey(plugin))
                .collect(Collectors.toMap(
                        SchedulingDecision.Candidate::node, one -> one.scores().get(plugin)));
    }

    public SchedulingSimulation imagine() {
        return new SchedulingSimulation(
                scheduler.copyOfCluster(),
                scheduler.pending(),
                new Profiles(configuration, around),
                pod -> Optional.ofNullable(pods.get(pod.name())));
    }

    @Override
    public boolean bind(PodInfo pod, String node) {
        judge.accept(pods.get(pod.name()), node);
        show(new PodBuilder(pods.get(pod.name()))
                .editSpec()
                .withNodeName(node)
                .endSpec()
                .build());
        return true;
    }

    @Override
    public void make(ExtendedResourceClaim extended, PodInfo pod) {
        if (devices.claim(ObjectName.of(extended.claim())).isEmpty()) {
            put(extended.claim());
        }
        pods.get(pod.name()).getStatus().setExtendedResourceClaimStatus(extended.status());
    }

    @Override
    public void bind(ObjectName name, AllocationResult allocation, PodInfo pod) {
        put(new ResourceClaimBuilder(devices.claim(name).orElseThrow())
                .editOrNewStatus()
                .withAllocation(allocation)
                .addNewReservedFor(null, pod.name(), "pods", pod.uid())
                .endStatus()
                .build());
    }

    @Override
    public void deallocate(ResourceClaim claim) {
        put(new ResourceClaimBuilder(claim).withStatus(null).build());
    }

    @Override
    public void preempt(PodInfo victim, PodInfo by, String node) {
        victims.add(victim.name());
        show(new PodBuilder(pods.get(victim.name()))
                .editMetadata()
                .withDeletionTimestamp(now.toString())
                .endMetadata()
                .build());
    }

    @Override
    public void scheduled(PodInfo pod, SchedulingDecision.Placed decision) {
        decisions.put(pod.name(), decision);
    }

    @Override
    public void preparing(PodInfo pod, String node) {
        nominations.put(pod.name(), Optional.of(node));
    }

    @Override
    public void unschedulable(
            PodInfo pod,
            SchedulingDecision.Unschedulable decision,
            Optional<String> nominated,
            RequeuePosition standing,
            Set<ClusterEvent.Kind> wakesOn) {
        decisions.put(pod.name(), decision);
        messages.put(pod.name(), decision.message());
        nominations.put(pod.name(), nominated);
    }

    @Override
    public void failed(PodInfo pod, String why) {
        messages.put(pod.name(), why);
    }
}
