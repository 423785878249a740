package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.eviction.EvictionManager;
import org.nakhoda.node.image.ImageGarbageCollector;
import org.nakhoda.node.network.LeakedPodAddressCleaner;
import org.nakhoda.node.problem.NodeProblemDetector;
import org.nakhoda.node.registration.MachineHealth;
import org.nakhoda.node.registration.NodeLease;
import org.nakhoda.node.registration.NodeRegistration;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.EvictionSignalCollector;
import org.nakhoda.node.volume.VolumeDirectoryRemover;

/** Wires up node registration, problem detection and eviction. */
final class NodeRegistrationAndHealthModule {
    final NodeRegistration registration;

    private final AgentContext around;
    private final PodWorkersModule parts;
    private final EventRecorder events;
    private final NodeProblemDetector problems;

    NodeRegistrationAndHealthModule(AgentContext around, PodWorkersModule parts, EventRecorder events) {
        this.around = around;
        this.parts = parts;
        this.events = events;
        Settings settings = around.settings();
        problems = new NodeProblemDetector(parts.files.node(), NodeAgent.criSocket(settings), around.clock());
        registration = around.keep(new NodeRegistration(
                around.client(),
                around.cri(),
                new NodeRegistration.Address(
                        settings.nodeName(), settings.nodeAddresses(), settings.kubeletPort(), !settings.worker()),
                around.runtime().version(),
                new NodeRegistration.CapacitySources(
                        settings.dataDir(), settings.node(), this::health, parts.equipment::report),
                events,
                around.clock()));
    }

    private MachineHealth health() {
        return new MachineHealth(parts.pressure.conditions(), problems.conditions(), parts.shutdown.isUnderWay());
    }

    /** However long the API server may not be there. */
    Node register() throws InterruptedException {
        Node node = registration.register();
        around.keep(new NodeLease(around.client(), node, around.clock())).start();
        problems.followKernel(warningsOf(node));
        return node;
    }

    private BiConsumer<String, String> warningsOf(Node node) {
        return (reason, message) -> events.warning(node, reason, message);
    }

    /** Does what the changes of this node's object ask for. */
    void follow(Informer<Node> nodes) {
        VolumeDirectoryRemover removals = new VolumeDirectoryRemover(parts.files, around.client());
        nodes.onChange(change -> change.after()
                .filter(node ->
                        node.getMetadata().getName().equals(around.settings().nodeName()))
                .ifPresent(own -> {
                    if (change.isAddition()) {
                        // the mirrors of static pods have waited for the node that they belong to
                        parts.workers.all().stream()
                                .filter(PodSpecs::isStatic)
                                .forEach(pod ->
                                        parts.workers.wake(pod.getMetadata().getUid()));
                    }
                    if (!VolumeDirectoryRemover.wanted(own).isEmpty()) {
                        around.executor().execute(() -> removals.carryOut(own));
                    }
                }));
    }

    void releaseLeakedAddresses(ThreadFactory threads) {
        LeakedPodAddressCleaner leaked = new LeakedPodAddressCleaner(
                around.settings().dataDir(), () -> around.cri().listPodSandboxes(Map.of()).stream()
                        .map(sandbox -> sandbox.getId())
                        .collect(Collectors.toSet()));
        long seconds = LeakedPodAddressCleaner.INTERVAL.toSeconds();
        // not on the shared timer, because the runtime may take long to respond
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(threads);
        ScheduledFuture<?> checks = thread.scheduleWithFixedDelay(leaked, seconds, seconds, TimeUnit.SECONDS);
        around.keep(() -> {
            checks.cancel(false);
            thread.shutdownNow();
        });
    }

    /** Not started yet. */
    EvictionManager evictions(Node node, ThreadFactory threads) {
        Settings settings = around.settings();
        return around.keep(new EvictionManager(
                settings.node(),
                new EvictionSignalCollector(
                        around.cri(),
                        CgroupStatsReader.at(PodWorkersModule.CGROUPS),
                        parts.cgroups,
                        parts.files,
                        around.clock()),
                parts.pressure,
                new ImageGarbageCollector(
                        around.cri(), around.clock(), new DataDirectoryLayout(settings.dataDir()).archivedImages()),
                parts.workers,
                warningsOf(node),
                around.activity(),
                around.clock(),
                threads));
    }
}
