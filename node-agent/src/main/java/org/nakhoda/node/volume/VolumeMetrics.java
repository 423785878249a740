package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.nakhoda.client.metrics.MetricRegistry;

/** The kubelet's metrics of volumes. Thread-safe. */
public final class VolumeMetrics {
    private final Histogram operations;
    private final Gauge volumes;

    /** The plugin of each volume that is set up, by the pod's uid and the volume's name. */
    private final Map<String, Map<String, String>> mounted = new ConcurrentHashMap<>();

    /** @param pods those that need their volumes */
    public VolumeMetrics(MetricRegistry registry, Supplier<List<Pod>> pods) {
        operations = registry.histogram(
                "storage_operation_duration_seconds",
                "Duration of setting up or refreshing a volume, in seconds.",
                new double[] {0.1, 0.25, 0.5, 1, 2.5, 5, 10, 15, 25, 50, 120, 300, 600},
                "volume_plugin",
                "operation_name",
                "status",
                "migrated");
        volumes = registry.gauge(
                "volume_manager_total_volumes",
                "Number of volumes that pods need, and that are set up.",
                "plugin_name",
                "state");
        registry.beforeScrape("volumes", () -> count(pods.get()));
    }

    /** @param began by {@link System#nanoTime} */
    void prepared(Pod pod, Volume volume, boolean byCsiDriver, boolean succeeded, long began) {
        String plugin = byCsiDriver ? "kubernetes.io/csi" : plugin(volume);
        if (succeeded) {
            mounted.computeIfAbsent(pod.getMetadata().getUid(), uid -> new ConcurrentHashMap<>())
                    .put(volume.getName(), plugin);
        }
        // A driver has mounted its volume earlier, in the background.
        if (!byCsiDriver) {
            operations
                    .labelValues(plugin, "volume_mount", succeeded ? "success" : "fail-unknown", "false")
                    .observe(MetricRegistry.secondsSince(began));
        }
    }

    void removed(String podUid) {
        mounted.remove(podUid);
    }

    private void count(List<Pod> pods) {
        volumes.clear();
        for (Pod pod : pods) {
            Map<String, String> present = mounted.getOrDefault(pod.getMetadata().getUid(), Map.of());
            pod.getSpec().getVolumes().stream()
                    .filter(volume -> volume.getImage() == null)
                    .forEach(volume -> {
                        String plugin = present.getOrDefault(volume.getName(), plugin(volume));
                        volumes.labelValues(plugin, "desired_state_of_world").inc();
                        volumes.labelValues(plugin, "actual_state_of_world")
                                .inc(present.containsKey(volume.getName()) ? 1 : 0);
                    });
        }
    }

    private static String plugin(Volume volume) {
        if (volume.getHostPath() != null) {
            return "kubernetes.io/host-path";
        }
        if (volume.getCsi() != null) {
            return "kubernetes.io/csi";
        }
        return KubeletVolumePaths.Plugin.of(volume)
                .orElse(
                        volume.getNfs() != null
                                ? KubeletVolumePaths.Plugin.NFS
                                : KubeletVolumePaths.Plugin.LOCAL_VOLUME)
                .kubeletName();
    }
}
