package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.client.connect.ClientCertificateReloader;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.metrics.ProcessMetrics;
import org.nakhoda.client.metrics.RestClientMetrics;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.settings.MetricsSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.nakhoda.host.datadir.DataPermissions;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.certificate.NodeCertificateManager;
import org.nakhoda.node.certificate.NodeCsrClient;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.eviction.EvictionManager;
import org.nakhoda.node.http.MetricsServer;
import org.nakhoda.node.log.ContainerLogRotation;
import org.nakhoda.node.log.ContainerLogSymlinks;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.masters.MasterAddressTracker;
import org.nakhoda.node.network.NodeNetwork;
import org.nakhoda.node.objects.ApiReferencedObjects;
import org.nakhoda.node.plugin.PluginWatcher;
import org.nakhoda.node.pod.PodStatusSink;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.pod.TerminationCountingStatusSink;
import org.nakhoda.node.registration.NodeRegistration;
import org.nakhoda.node.runtime.PodLifecycleEventGenerator;
import org.nakhoda.node.server.AgentServer;
import org.nakhoda.node.source.ApiPodSource;
import org.nakhoda.node.source.MirrorPodStatusSink;
import org.nakhoda.node.source.StaticPodSource;
import org.nakhoda.node.stats.AgentMetrics;
import org.nakhoda.node.status.PodStatusWriter;
import org.nakhoda.node.volume.AgentMounts;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's parts, put together.
 *
 * <pre>
 * runtime answers --> static pods run --> own server listens --> node is registered --> informers are synced
 *   --> network is set up, pods of the API run, what belongs to nobody is removed
 * </pre>
 *
 * Each step waits for the one before, for as long as it takes; what was started is stopped in the reverse order.
 */
final class NodeAgent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);

    private static final Duration LAST_WORDS = Duration.ofSeconds(5);

    private final Settings settings;
    private final InstantSource clock = InstantSource.system();
    private final ExecutorService executor = Executors.newCachedThreadPool(daemons("agent"));
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1, daemons("timer"));
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** Empty at first, for the parts that call on them are made before. */
    private volatile Optional<PodWorkers> loops = Optional.empty();

    private volatile Optional<NodeRegistration> status = Optional.empty();
    private volatile Optional<NodeCertificateManager> certificates = Optional.empty();

    NodeAgent(Settings settings) {
        this.settings = settings;
    }

    private static ThreadFactory daemons(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    static Path criSocket(Settings settings) {
        return settings.criSocket().orElse(settings.dataDir().resolve("containerd/containerd.sock"));
    }

    void start() throws IOException, InterruptedException, GeneralSecurityException {
        DataPermissions.restrict(settings);
        PodDirectoryLayout.of(settings).restrict();
        AgentMounts.ensureMemory(PodDirectoryLayout.of(settings).memory(), 0);
        Path pki = settings.dataDir().resolve("pki");
        CertificateFiles known = new CertificateFiles(pki, "kubelet-client");
        CertificateFiles serving = new CertificateFiles(pki, "kubelet");
        // before anybody reads them: a renewal may have been cut off
        known.current();
        serving.current();
        MasterAddressTracker masters = opened(MasterAddressTracker.of(settings, clock));
        ClientCertificateReloader identity = new ClientCertificateReloader();
        MetricRegistry metrics = new MetricRegistry();
        ProcessMetrics.register(metrics);
        ProcessMetrics.registerVersion(metrics, NodeRegistration.VERSION);
        KubernetesClient client = opened(ClientConfiguration.byCertificate(
                        settings.apiServer(), pki.resolve("ca.crt"), known.certificate(), known.key())
                .named("kubelet")
                .withServers(masters.servers(), identity)
                .open(new RestClientMetrics(metrics)));
        OperationMetrics activity = new OperationMetrics();
        CriClient cri = opened(new CriClient(criSocket(settings), executor, activity));
        Informers informers = opened(Informers.forNode(client, executor));
        EventRecorder recorder = new EventRecorder(client, "kubelet", settings.nodeName(), executor, clock);
        NodeNetwork network = opened(new NodeNetwork(settings, informers, recorder, executor));
        network.keepSavedRules();
        settings.metrics()
                .nodeAddress()
                .ifPresent(address -> opened(new MetricsServer(
                        address,
                        MetricsSettings.PROXY_PORT,
                        Map.of(
                                "/metrics",
                                () -> network.metrics().scrape() + metrics.scrape(),
                                "/proxyMode",
                                () -> "nftables"))));
        Informer<Pod> podInformer = informers.selected(Pod.class, Map.of("spec.nodeName", settings.nodeName()));
        Informer<Service> services = informers.of(Service.class);
        Informer<Node> nodes = informers.selected(Node.class, Map.of("metadata.name", settings.nodeName()));
        Informer<EndpointSlice> slices = informers.of(EndpointSlice.class);
        slices.synced().thenRun(() -> masters.follow(() -> slices.inNamespace("default"), timer));
        RuntimeInfo runtime = RuntimeInfo.await(cri);

        PodStatusWriter writer = opened(new PodStatusWriter(client, executor));
        PodStatusSink statuses = new TerminationCountingStatusSink(
                new MirrorPodStatusSink(client, writer, podInformer, () -> own(nodes), executor), metrics);
        ApiReferencedObjects objects =
                new ApiReferencedObjects(client, services, () -> allocatable(own(nodes)), () -> own(nodes), clock);
        podInformer.onChange(
                change -> objects.podChanged(change.latest().getMetadata().getNamespace()));

        AgentContext around = new AgentContext(
                settings,
                clock,
                executor,
                timer,
                client,
                informers,
                cri,
                runtime,
                objects,
                PodDirectoryLayout.of(settings),
                opened(new PluginWatcher(settings.node().kubeletDir(), executor, timer)),
                PodEvents.recordedBy(recorder),
                activity,
                metrics,
                () -> own(nodes),
                () -> loops.map(PodWorkers::active).orElse(List.of()),
                uid -> loops.ifPresent(all -> all.wake(uid)),
                () -> status.ifPresent(NodeRegistration::lookNow),
                this::opened);
        PodWorkersModule parts = new PodWorkersModule(around, statuses, podInformer);
        loops = Optional.of(parts.workers);
        parts.policies.ifPresent(policies -> opened(policies).start());
        PodWorkers workers = opened(parts.workers);
        writer.start();
        workers.start();

        StaticPodSource staticPods = opened(new StaticPodSource(
                settings.dataDir().resolve("node/manifests"),
                settings.node().manifestUrl(),
                settings.nodeName(),
                client.getKubernetesSerialization(),
                workers::update,
                workers::remove));
        staticPods.start();
        PodLifecycleEventGenerator watch =
                opened(new PodLifecycleEventGenerator(cri, activity, workers::wake, workers::compare));
        watch.start();
        opened(new ContainerLogRotation(
                        cri,
                        parts.files.logs(),
                        new ContainerLogSymlinks(parts.files.logLinks()),
                        clock,
                        daemons("logs")))
                .start();
        AgentServer server = AgentServerModule.serve(
                around,
                parts,
                statuses,
                new AgentServer.Identity(serving.certificate(), serving.key(), pki.resolve("ca.crt")),
                new AgentMetrics(
                        activity,
                        metrics,
                        () -> certificates.map(NodeCertificateManager::ends).orElse(Map.of()),
                        () -> certificates.map(NodeCertificateManager::failures).orElse(Map.of())));

        NodeRegistrationAndHealthModule machine = new NodeRegistrationAndHealthModule(around, parts, recorder);
        status = Optional.of(machine.registration);
        Node node = machine.register();
        keepCertificates(
                client,
                new NodeCertificateManager.ManagedCertificate(
                        NodeCertificateType.CLIENT,
                        known,
                        List.of(),
                        NodeCertificateManager.Issuer.ANY,
                        identity::changed),
                new NodeCertificateManager.ManagedCertificate(
                        NodeCertificateType.SERVING,
                        serving,
                        List.of(settings.nodeName(), settings.nodeAddress()),
                        new NodeCsrClient(client)::kubeletCa,
                        server::renewed));
        new ApiPodSource(podInformer, workers).start();
        machine.follow(nodes);
        machine.releaseLeakedAddresses(daemons("addresses"));
        informers.start();
        informers.synced().thenRun(network::start);
        informers.synced().thenRunAsync(around.plugins()::start, executor);
        EvictionManager evictions = machine.evictions(node, daemons("evictions"));
        podInformer.synced().thenRunAsync(workers::sourcesKnown, executor).thenRun(evictions::start);
        // only now: what is made while it starts stays alive
        ScheduledFuture<?> trimming = timer.scheduleWithFixedDelay(
                new HeapTrimmer(), HeapTrimmer.EVERY.toSeconds(), HeapTrimmer.EVERY.toSeconds(), TimeUnit.SECONDS);
        opened(() -> trimming.cancel(false));
        // the last to be opened is the first at the agent's end, while all else still works
        opened(() -> {
            if (parts.shutdown.begins()) {
                machine.registration.lookNow();
                parts.shutdown.end(workers);
                writer.drain(LAST_WORDS);
            }
        });
    }

    private Optional<Node> own(Informer<Node> nodes) {
        return nodes.get(ObjectName.clusterScoped(settings.nodeName()));
    }

    private static Map<String, Quantity> allocatable(Optional<Node> node) {
        return node.map(Node::getStatus)
                .map(status -> status.getAllocatable())
                .orElse(Map.of(
                        "cpu", new Quantity(Integer.toString(MachineInfo.processors())),
                        "memory", new Quantity(Long.toString(MachineInfo.memoryBytes()))));
    }

    private void keepCertificates(KubernetesClient client, NodeCertificateManager.ManagedCertificate... all) {
        NodeCertificateManager keeper =
                opened(new NodeCertificateManager(settings.nodeName(), List.of(all), new NodeCsrClient(client), clock));
        certificates = Optional.of(keeper);
        keeper.start();
    }

    private <T extends AutoCloseable> T opened(T part) {
        synchronized (started) {
            started.push(part);
        }
        return part;
    }

    @Override
    public void close() {
        synchronized (started) {
            while (!started.isEmpty()) {
                AutoCloseable part = started.pop();
                try {
                    part.close();
                } catch (Exception e) {
                    LOG.debug("Failed to close {}: {}", part.getClass().getSimpleName(), e.toString());
                }
            }
        }
        timer.shutdownNow();
        executor.shutdownNow();
    }
}
