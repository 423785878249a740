package org.nakhoda.client.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The version and the resource usage of this process, which every Kubernetes component reports. */
public final class ProcessMetrics {
    private static final Pattern VERSION = Pattern.compile("v(\\d+)\\.(\\d+)\\..*");

    private ProcessMetrics() {}

    public static void register(MetricRegistry registry) {
        Counter cpu = registry.counter("process_cpu_seconds_total", "CPU time used by the process in seconds.");
        Gauge memory = registry.gauge("process_resident_memory_bytes", "Resident memory of the process in bytes.");
        registry.beforeScrape("process", () -> {
            ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .ifPresent(used -> cpu.inc(Math.max(0, used.toMillis() / 1000.0 - cpu.get())));
            residentBytes().ifPresent(memory::set);
        });
    }

    /** @param gitVersion such as {@code v1.37.0+nakhoda} */
    public static void registerVersion(MetricRegistry registry, String gitVersion) {
        Matcher version = VERSION.matcher(gitVersion);
        if (!version.matches()) {
            throw new IllegalArgumentException(gitVersion + " is not a Kubernetes version");
        }
        registry.info(
                        "kubernetes_build_info",
                        "The Kubernetes version of the component. The value is always 1.",
                        "major",
                        "minor",
                        "git_version",
                        "platform")
                .setLabelValues(
                        version.group(1),
                        version.group(2),
                        gitVersion,
                        "linux/" + System.getProperty("os.arch").replace("aarch64", "arm64"));
    }

    private static OptionalLong residentBytes() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst();
        } catch (IOException notLinux) {
            return OptionalLong.empty();
        }
    }
}
