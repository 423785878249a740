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
import org.nakhoda.api.settings.Settings;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.host.DataDirectoryLayout;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.node.cgroup.GroupReader;
import org.nakhoda.node.eviction.Evictions;
import org.nakhoda.node.image.ImageCollector;
import org.nakhoda.node.network.LeakedAddresses;
import org.nakhoda.node.problem.NodeProblems;
import org.nakhoda.node.registration.Health;
import org.nakhoda.node.registration.NodeLease;
import org.nakhoda.node.registration.NodeRegistration;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.PressureMeter;
import org.nakhoda.node.volume.DirectoryRemovals;

/** What concerns the node as a whole: its object in the API, its problems, and its protection from pods. */
final class MachineParts {
    final NodeRegistration registration;

    private final Surroundings around;
    private final PodParts parts;
    private final EventRecorder events;
    private final NodeProblems problems;

    MachineParts(Surroundings around, PodParts parts, EventRecorder events) {
        this.around = around;
        this.parts = parts;
        this.events = events;
        Settings settings = around.settings();
        problems = new NodeProblems(parts.files.node(), NodeAgent.criSocket(settings), around.clock());
        registration = around.keep(new NodeRegistration(
                around.client(),
                around.cri(),
                new NodeRegistration.Address(
                        settings.nodeName(), settings.nodeAddresses(), settings.kubeletPort(), !settings.worker()),
                around.runtime().version(),
                new NodeRegistration.Room(settings.dataDir(), settings.node(), this::health, parts.equipment::report),
                events,
                around.clock()));
    }

    private Health health() {
        return new Health(parts.pressure.conditions(), problems.conditions(), parts.shutdown.isUnderWay());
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
        DirectoryRemovals removals = new DirectoryRemovals(parts.files, around.client());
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
                    if (!DirectoryRemovals.wanted(own).isEmpty()) {
                        around.executor().execute(() -> removals.carryOut(own));
                    }
                }));
    }

    void releaseLeakedAddresses(ThreadFactory threads) {
        LeakedAddresses leaked =
                new LeakedAddresses(around.settings().dataDir(), () -> around.cri().listPodSandboxes(Map.of()).stream()
                        .map(sandbox -> sandbox.getId())
                        .collect(Collectors.toSet()));
        long seconds = LeakedAddresses.INTERVAL.toSeconds();
        // not on the shared timer, because the runtime may take long to respond
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(threads);
        ScheduledFuture<?> checks = thread.scheduleWithFixedDelay(leaked, seconds, seconds, TimeUnit.SECONDS);
        around.keep(() -> {
            checks.cancel(false);
            thread.shutdownNow();
        });
    }

    /** Not started yet. */
    Evictions evictions(Node node, ThreadFactory threads) {
        Settings settings = around.settings();
        return around.keep(new Evictions(
                settings.node(),
                new PressureMeter(
                        around.cri(), GroupReader.at(PodParts.CGROUPS), parts.cgroups, parts.files, around.clock()),
                parts.pressure,
                new ImageCollector(
                        around.cri(), around.clock(), new DataDirectoryLayout(settings.dataDir()).archivedImages()),
                parts.workers,
                warningsOf(node),
                around.activity(),
                around.clock(),
                threads));
    }
}
