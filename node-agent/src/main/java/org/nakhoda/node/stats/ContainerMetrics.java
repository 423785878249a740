package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.nakhoda.node.cgroup.CgroupStats;
import org.nakhoda.node.cgroup.CgroupStats.DeviceIo;
import org.nakhoda.node.cgroup.CgroupStats.Pressure;
import org.nakhoda.node.cgroup.CgroupStats.Share;
import org.nakhoda.node.stats.NetworkInterfaceUsage.Direction;

/**
 * The {@code container_} metrics by the names, types and labels of cAdvisor, by which dashboards and alerts ask for them. There
 * is no time beside a figure: each is read when it is asked for, and a series ends with its container.
 */
final class ContainerMetrics {
    private static final double NANOS = 1e9;
    private static final double MICROS = 1e6;

    /** A group with its labels, which are written once and used many times. */
    private record Row(CgroupSample group, Labels labels) {
        CgroupStats usage() {
            return group.usage();
        }
    }

    private final PrometheusText text;
    private final List<Row> rows = new ArrayList<>();

    /** Devices by {@code MAJOR:MINOR}. */
    private final Map<String, String> devices;

    private ContainerMetrics(PrometheusText text, NodeUsage node, Map<String, String> devices) {
        this.text = text;
        this.devices = devices;
        node.groups().forEach(group -> rows.add(new Row(group, group.owner().labels())));
    }

    /** @param devices names of disks by {@code MAJOR:MINOR} */
    static void write(PrometheusText text, NodeUsage node, Map<String, String> devices) {
        ContainerMetrics metrics = new ContainerMetrics(text, node, devices);
        metrics.seen(node);
        metrics.processors();
        metrics.memory();
        metrics.limits();
        metrics.disks();
        metrics.network();
        metrics.processes();
        metrics.pressure();
    }

    private void write(PrometheusText.Family family, Predicate<Row> which, ToDoubleFunction<Row> value) {
        rows.stream().filter(which).forEach(row -> family.sample(row.labels(), value.applyAsDouble(row)));
    }

    private void counter(String name, String help, ToDoubleFunction<CgroupStats> value) {
        write(text.counter(name, help), row -> true, row -> value.applyAsDouble(row.usage()));
    }

    private void gauge(String name, String help, ToDoubleFunction<CgroupStats> value) {
        write(text.gauge(name, help), row -> true, row -> value.applyAsDouble(row.usage()));
    }

    private void seen(NodeUsage node) {
        write(
                text.gauge("container_last_seen", "Last time a container was seen by the exporter"),
                row -> true,
                row -> node.time().getEpochSecond());
        write(
                text.gauge("container_start_time_seconds", "Start time of the container since unix epoch in seconds."),
                row -> true,
                row -> row.group().since().getEpochSecond());
    }

    private void processors() {
        PrometheusText.Family usage =
                text.counter("container_cpu_usage_seconds_total", "Cumulative cpu time consumed in seconds.");
        for (Row row : rows) {
            usage.sample(row.labels().add("cpu", "total"), row.usage().cpu().nanos() / NANOS);
        }
        counter(
                "container_cpu_user_seconds_total",
                "Cumulative user cpu time consumed in seconds.",
                used -> used.cpu().userNanos() / NANOS);
        counter(
                "container_cpu_system_seconds_total",
                "Cumulative system cpu time consumed in seconds.",
                used -> used.cpu().systemNanos() / NANOS);
        throttling(
                "container_cpu_cfs_periods_total",
                "Number of elapsed enforcement period intervals.",
                CgroupStats.Throttling::periods);
        throttling(
                "container_cpu_cfs_throttled_periods_total",
                "Number of throttled period intervals.",
                CgroupStats.Throttling::throttledPeriods);
        throttling(
                "container_cpu_cfs_throttled_seconds_total",
                "Total time duration the container has been throttled.",
                throttling -> throttling.throttledNanos() / NANOS);
        throttling(
                "container_cpu_cfs_burst_periods_total",
                "Number of periods when burst occurs.",
                CgroupStats.Throttling::burstPeriods);
        throttling(
                "container_cpu_cfs_burst_seconds_total",
                "Total time duration the container has been bursted.",
                throttling -> throttling.burstNanos() / NANOS);
    }

    private void throttling(String name, String help, ToDoubleFunction<CgroupStats.Throttling> value) {
        write(
                text.counter(name, help),
                row -> row.usage().cpu().quota() > 0,
                row -> value.applyAsDouble(row.usage().cpu().throttling()));
    }

    private void memory() {
        bytes("container_memory_cache", "Number of bytes of page cache memory.", CgroupStats.Memory::cache);
        bytes("container_memory_rss", "Size of RSS in bytes.", CgroupStats.Memory::anonymous);
        bytes("container_memory_kernel_usage", "Size of kernel memory allocated in bytes.", CgroupStats.Memory::kernel);
        bytes("container_memory_mapped_file", "Size of memory mapped files in bytes.", CgroupStats.Memory::mappedFiles);
        bytes("container_memory_swap", "Container swap usage in bytes.", CgroupStats.Memory::swap);
        bytes(
                "container_memory_usage_bytes",
                "Current memory usage in bytes, including all memory regardless of when it was accessed",
                CgroupStats.Memory::usage);
        bytes("container_memory_max_usage_bytes", "Maximum memory usage recorded in bytes", CgroupStats.Memory::peak);
        bytes("container_memory_working_set_bytes", "Current working set in bytes.", CgroupStats.Memory::workingSet);
        bytes(
                "container_memory_total_active_file_bytes",
                "Current total active file in bytes.",
                CgroupStats.Memory::activeFiles);
        bytes(
                "container_memory_total_inactive_file_bytes",
                "Current total inactive file in bytes.",
                CgroupStats.Memory::inactiveFiles);
        counter("container_memory_failcnt", "Number of memory usage hits limits", used -> used.memory()
                .limitHits());
        PrometheusText.Family failures =
                text.counter("container_memory_failures_total", "Cumulative count of memory allocation failures.");
        for (Row row : rows) {
            for (String scope : List.of("container", "hierarchy")) {
                Labels labels = row.labels().add("scope", scope);
                CgroupStats.Memory memory = row.usage().memory();
                failures.sample(labels.add("failure_type", "pgfault"), memory.pageFaults());
                failures.sample(labels.add("failure_type", "pgmajfault"), memory.majorPageFaults());
            }
        }
        counter(
                "container_oom_events_total",
                "Count of out of memory events observed for the container",
                used -> used.memory().kills());
    }

    private void bytes(String name, String help, ToLongFunction<CgroupStats.Memory> value) {
        gauge(name, help, used -> value.applyAsLong(used.memory()));
    }

    private void limits() {
        gauge("container_spec_cpu_period", "CPU period of the container.", used -> used.cpu()
                .period());
        write(
                text.gauge("container_spec_cpu_quota", "CPU quota of the container."),
                row -> row.usage().cpu().quota() > 0,
                row -> row.usage().cpu().quota());
        gauge("container_spec_cpu_shares", "CPU share of the container.", used -> used.cpu()
                .shares());
        bytes("container_spec_memory_limit_bytes", "Memory limit for the container.", CgroupStats.Memory::limit);
        bytes(
                "container_spec_memory_swap_limit_bytes",
                "Memory swap limit for the container.",
                CgroupStats.Memory::swapLimit);
        bytes(
                "container_spec_memory_reservation_limit_bytes",
                "Memory reservation limit for the container.",
                CgroupStats.Memory::reservation);
    }

    private void disks() {
        io("container_fs_reads_bytes_total", "Cumulative count of bytes read", DeviceIo::readBytes);
        io("container_fs_reads_total", "Cumulative count of reads completed", DeviceIo::reads);
        io("container_fs_writes_bytes_total", "Cumulative count of bytes written", DeviceIo::writtenBytes);
        io("container_fs_writes_total", "Cumulative count of writes completed", DeviceIo::writes);
    }

    private void io(String name, String help, ToLongFunction<DeviceIo> value) {
        PrometheusText.Family family = text.counter(name, help);
        for (Row row : rows) {
            for (DeviceIo io : row.usage().io()) {
                family.sample(row.labels().add("device", devices.getOrDefault(io.device(), "")), value.applyAsLong(io));
            }
        }
    }

    private void network() {
        direction("receive", "received", "receiving", NetworkInterfaceUsage::received);
        direction("transmit", "transmitted", "transmitting", NetworkInterfaceUsage::sent);
    }

    private void direction(String name, String done, String doing, Function<NetworkInterfaceUsage, Direction> which) {
        String prefix = "container_network_" + name + "_";
        interfaces(prefix + "bytes_total", "Cumulative count of bytes " + done, which, Direction::bytes);
        interfaces(prefix + "packets_total", "Cumulative count of packets " + done, which, Direction::packets);
        interfaces(
                prefix + "packets_dropped_total",
                "Cumulative count of packets dropped while " + doing,
                which,
                Direction::dropped);
        interfaces(
                prefix + "errors_total",
                "Cumulative count of errors encountered while " + doing,
                which,
                Direction::errors);
    }

    private void interfaces(
            String name,
            String help,
            Function<NetworkInterfaceUsage, Direction> which,
            ToLongFunction<Direction> value) {
        PrometheusText.Family family = text.counter(name, help);
        for (Row row : rows) {
            for (NetworkInterfaceUsage network : row.group().network()) {
                family.sample(row.labels().add("interface", network.name()), value.applyAsLong(which.apply(network)));
            }
        }
    }

    private void processes() {
        gauge("container_processes", "Number of processes running inside the container.", used -> used.tasks()
                .processes());
        gauge("container_threads", "Number of threads running inside the container", used -> used.tasks()
                .threads());
        gauge(
                "container_threads_max",
                "Maximum number of threads allowed inside the container, infinity if value is zero",
                used -> used.tasks().maxThreads());
        open(
                "container_file_descriptors",
                "Number of open file descriptors for the container.",
                ProcFs.OpenDescriptors::files);
        open("container_sockets", "Number of open sockets for the container.", ProcFs.OpenDescriptors::sockets);
    }

    private void open(String name, String help, ToLongFunction<ProcFs.OpenDescriptors> value) {
        PrometheusText.Family family = text.gauge(name, help);
        for (Row row : rows) {
            row.group().open().ifPresent(open -> family.sample(row.labels(), value.applyAsLong(open)));
        }
    }

    private void pressure() {
        waiting("cpu", "CPU", Pressure::cpu);
        waiting("memory", "memory", Pressure::memory);
        waiting("io", "IO", Pressure::io);
    }

    private void waiting(String name, String title, Function<Pressure, CgroupStats.Stall> which) {
        stalls(
                "container_pressure_" + name + "_stalled_seconds_total",
                "Total time duration no tasks in the container could make progress due to " + title + " congestion.",
                pressure -> which.apply(pressure).full());
        stalls(
                "container_pressure_" + name + "_waiting_seconds_total",
                "Total time duration tasks in the container have waited due to " + title + " congestion.",
                pressure -> which.apply(pressure).some());
    }

    private void stalls(String name, String help, Function<Pressure, Share> which) {
        PrometheusText.Family family = text.counter(name, help);
        for (Row row : rows) {
            row.usage()
                    .pressure()
                    .ifPresent(pressure ->
                            family.sample(row.labels(), which.apply(pressure).totalMicros() / MICROS));
        }
    }
}
