package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ApiReferencedObjects;
import org.nakhoda.node.plugin.PluginWatcher;
import org.nakhoda.node.volume.PodDirectoryLayout;

/**
 * The dependencies that all of the agent's modules share.
 *
 * @param informers they start when all parts are made
 * @param plugins it starts when the node is registered and the informers are synced
 * @param node this one; empty while the API has not shown it
 * @param activePods those that use the node's resources
 * @param wake gives the pod with this uid a turn
 * @param nodeChanged has the node's status looked at now
 * @param opened takes what is to be closed at the agent's end
 */
record AgentContext(
        Settings settings,
        InstantSource clock,
        ExecutorService executor,
        ScheduledExecutorService timer,
        KubernetesClient client,
        Informers informers,
        CriClient cri,
        RuntimeInfo runtime,
        ApiReferencedObjects objects,
        PodDirectoryLayout files,
        PluginWatcher plugins,
        PodEvents events,
        OperationMetrics activity,
        MetricRegistry metrics,
        Supplier<Optional<Node>> node,
        Supplier<List<Pod>> activePods,
        Consumer<String> wake,
        Runnable nodeChanged,
        Consumer<AutoCloseable> opened) {

    /** Until the agent's end. */
    <T extends AutoCloseable> T keep(T part) {
        opened.accept(part);
        return part;
    }
}
