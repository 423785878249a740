package org.nakhoda.node.server;

import java.nio.file.Path;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.settings.CpuMemoryTopologySettings;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.Settings;
import tools.jackson.databind.node.ObjectNode;

/** {@code /configz}: those of the node's settings that a kubelet has too, under the names of its KubeletConfiguration. */
public final class ConfigzEndpoint {
    private ConfigzEndpoint() {}

    public static String of(Settings settings, Path podLogs, boolean systemdCgroups) {
        NodeSettings node = settings.node();
        ObjectNode page = Json.object();
        ObjectNode config = page.putObject("kubeletconfig")
                .put("apiVersion", "kubelet.config.k8s.io/v1beta1")
                .put("kind", "KubeletConfiguration")
                .put("port", settings.kubeletPort())
                .put("clusterDomain", settings.clusterDomain())
                .put("podLogsDir", podLogs.toString())
                .put("cgroupDriver", systemdCgroups ? "systemd" : "cgroupfs")
                .put("maxPods", node.mostPods())
                .put("imageGCHighThresholdPercent", node.imagesHigh())
                .put("imageGCLowThresholdPercent", node.imagesLow())
                .put("maxParallelImagePulls", node.images().parallelPulls())
                .put(
                        "cpuManagerPolicy",
                        CpuMemoryTopologySettings.text(node.hardware().cpuManager()))
                .put(
                        "memoryManagerPolicy",
                        node.hardware().memoryManager() == CpuMemoryTopologySettings.Policy.STATIC ? "Static" : "None")
                .put(
                        "topologyManagerPolicy",
                        CpuMemoryTopologySettings.text(node.hardware().topologyManager()))
                .put(
                        "topologyManagerScope",
                        CpuMemoryTopologySettings.text(node.hardware().topologyScope()))
                .put("shutdownGracePeriod", node.shutdownGrace().toSeconds() + "s")
                .put(
                        "shutdownGracePeriodCriticalPods",
                        node.shutdownGraceCritical().toSeconds() + "s")
                .put("seccompDefault", node.isolation().seccompDefault())
                .put("enableSystemLogQuery", node.systemLogs());
        config.putArray("clusterDNS").add(settings.dnsServiceAddress());
        config.putObject("authentication").putObject("anonymous").put("enabled", false);
        config.putObject("crashLoopBackOff")
                .put("maxContainerRestartPeriod", node.longestBackoff().toSeconds() + "s");
        config.putObject("authorization").put("mode", "Webhook");
        ObjectNode thresholds = config.putObject("evictionHard");
        node.thresholds().forEach((signal, threshold) -> thresholds.put(signal.text(), threshold.text()));
        ObjectNode reserved = config.putObject("systemReserved");
        node.reserved().asMap().forEach((resource, amount) -> reserved.put(resource, amount.toString()));
        return page.toString();
    }
}
