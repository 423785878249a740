package org.nakhoda.scheduler.run;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.scheduler.ExtenderConfiguration;
import org.nakhoda.config.scheduler.ProfileConfiguration;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.binding.ApiPreemptor;
import org.nakhoda.scheduler.binding.ApiSchedulingReporter;
import org.nakhoda.scheduler.binding.DefaultBinder;
import org.nakhoda.scheduler.binding.DefaultSpreadSelector;
import org.nakhoda.scheduler.binding.DeviceBinder;
import org.nakhoda.scheduler.binding.InformerStorageLister;
import org.nakhoda.scheduler.binding.VolumeClaimBinder;
import org.nakhoda.scheduler.cycle.BoundedExecutor;
import org.nakhoda.scheduler.cycle.Scheduler;
import org.nakhoda.scheduler.cycle.SchedulerMetrics;
import org.nakhoda.scheduler.cycle.SchedulingReporter;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.explain.SchedulingSimulation;
import org.nakhoda.scheduler.explain.WhatIfController;
import org.nakhoda.scheduler.extender.HttpExtender;
import org.nakhoda.scheduler.framework.Extender;
import org.nakhoda.scheduler.profile.PluginContext;
import org.nakhoda.scheduler.profile.Profiles;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** One scheduler from its start to its end, with its own client, caches and queue. */
final class SchedulerInstance {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerInstance.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    /** The store commits together what comes together. */
    private static final int WRITES = 32;

    private static final int REPORTS = 16;

    private final KubernetesClient client;
    private final Informers informers;
    private final Lister<Pod> pods;
    private final BoundedExecutor writes;
    private final BoundedExecutor reports;
    private final SchedulingReporter reporter;
    private final Scheduler scheduler;
    private final WhatIfController whatIfs;

    SchedulerInstance(
            SchedulerConfiguration configuration,
            KubernetesClient client,
            Informers informers,
            Executor executor,
            SchedulerMetrics metrics,
            InstantSource clock) {
        this.client = client;
        this.informers = informers;
        this.pods = informers.of(Pod.class);
        this.writes = new BoundedExecutor(executor, WRITES);
        this.reports = new BoundedExecutor(executor, REPORTS);
        Map<String, EventRecorder> recorders = configuration.profiles().stream()
                .map(ProfileConfiguration::schedulerName)
                .collect(Collectors.toMap(name -> name, name -> new EventRecorder(client, name, "", executor, clock)));
        Function<PodInfo, EventRecorder> events =
                pod -> recorders.get(pod.spec().getSchedulerName());
        this.reporter = new ApiSchedulingReporter(client, pods, events, reports, clock);
        InformerStorageLister storage = new InformerStorageLister(informers);
        VolumeClaimBinder claims = new VolumeClaimBinder(client, storage);
        DeviceCache devices = new DeviceCache();
        PluginContext plugins = new PluginContext(
                storage,
                devices,
                new DefaultSpreadSelector(informers),
                informers.of(PodDisruptionBudget.class)::inNamespace,
                configuration.extenders().stream().map(this::extender).toList(),
                claims,
                new DeviceBinder(client, devices, clock),
                new DefaultBinder(client));
        this.scheduler = new Scheduler(
                configuration, plugins, reporter, new ApiPreemptor(client, events, clock), writes, metrics, clock);
        this.whatIfs = new WhatIfController(
                client,
                pods,
                () -> {
                    List<PodInfo> pending = scheduler.pending();
                    return new SchedulingSimulation(
                            scheduler.copyOfCluster(), pending, new Profiles(configuration, plugins), this::fullPod);
                },
                executor,
                clock);
        SchedulerInformers.connect(informers, scheduler.sightings(), claims, devices);
    }

    private Optional<Pod> fullPod(PodInfo pod) {
        return pods.get(new ObjectName(pod.namespace(), pod.name()));
    }

    private Extender extender(ExtenderConfiguration configuration) {
        Function<Object, JsonNode> json =
                object -> Json.parse(client.getKubernetesSerialization().asJson(object));
        Lister<Node> nodes = informers.of(Node.class);
        // of one that is gone, or only imagined, there is no more than the name
        return new HttpExtender(
                configuration,
                pod -> fullPod(pod).map(json).orElseGet(() -> named(pod.name())),
                name -> nodes.get(ObjectName.clusterScoped(name)).map(json).orElseGet(() -> named(name)));
    }

    private static JsonNode named(String name) {
        return Json.object().set("metadata", Json.object().put("name", name));
    }

    void retryUnschedulablePods() {
        scheduler.retryUnschedulablePods();
    }

    void sweepWhatIfs() {
        whatIfs.sync();
    }

    void runUntil(BooleanSupplier stopping) throws InterruptedException, ExecutionException {
        informers.start();
        informers.synced().toCompletableFuture().get();
        LOG.info("Started the scheduler");
        try (whatIfs) {
            whatIfs.start();
            while (!stopping.getAsBoolean()) {
                writes.awaitRoom();
                reporter.awaitRoom();
                scheduler.scheduleOne(POLL_TIMEOUT);
            }
        } finally {
            // the client is closed next, and the next leader schedules these pods again
            writes.close(DRAIN_TIMEOUT);
            reports.close(DRAIN_TIMEOUT);
        }
    }
}
