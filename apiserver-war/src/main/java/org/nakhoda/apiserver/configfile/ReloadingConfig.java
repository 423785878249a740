package org.nakhoda.apiserver.configfile;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.Setting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The content of a configuration file, which follows the file. A version with errors is logged, and the previous one stays in effect. */
public final class ReloadingConfig<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingConfig.class);
    private static final Duration POLL = Duration.ofSeconds(2);

    private final Setting setting;
    private final Path file;
    private final Function<ConfigFileField, T> reader;
    private final BackgroundLoop loop;
    private final Counter reloads;
    private final Gauge lastReload;
    private volatile T current;

    /** What the file last held; empty if it could not be read. Used only by the loop, after the constructor. */
    private Optional<String> seen;

    /**
     * @param setting {@code authentication-config} or {@code authorization-config}, which also names kube-apiserver's metrics
     * @param reader its result is discarded if it has reported an error to the field
     * @throws IllegalArgumentException naming every error in the file
     */
    public ReloadingConfig(
            Setting setting,
            Path file,
            Function<ConfigFileField, T> reader,
            MetricRegistry metrics,
            Executor executor) {
        this.setting = setting;
        this.file = file;
        this.reader = reader;
        this.loop = new BackgroundLoop("reload of " + setting.key(), executor, this::reload);
        String prefix = "apiserver_" + setting.key().replace('-', '_') + "_controller_automatic_reload";
        this.reloads = metrics.counter(prefix + "s_total", "Number of reloads of the file, by status.", "status");
        this.lastReload = metrics.gauge(
                prefix + "_last_timestamp_seconds", "Time of the last reload of the file, by status.", "status");
        this.seen = content();
        this.current = parse(seen);
    }

    /**
     * For a file that is not reloaded.
     *
     * @throws IllegalArgumentException naming every error in the file
     */
    public static <T> T readOnce(Setting setting, Path file, Function<ConfigFileField, T> reader) {
        return checked(
                setting, file, faults -> ConfigFileField.read(file, faults).map(reader));
    }

    private static <T> T checked(Setting setting, Path file, Function<Consumer<String>, Optional<T>> read) {
        List<String> faults = new ArrayList<>();
        Optional<T> value = read.apply(faults::add);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(setting.key() + " " + file + ": " + String.join("; ", faults));
        }
        return value.orElseThrow();
    }

    public T current() {
        return current;
    }

    public void watch(ScheduledExecutorService timer) {
        loop.tick(timer, POLL);
    }

    void reload() {
        Optional<String> content = content();
        if (content.equals(seen)) {
            return;
        }
        seen = content;
        String status = "success";
        try {
            current = parse(content);
            LOG.info("Reloaded {} {}", setting.key(), file);
        } catch (IllegalArgumentException e) {
            status = "failure";
            LOG.error("Keeping the previous configuration: {}", e.getMessage());
        }
        lastReload.labelValues(status).set(System.currentTimeMillis() / 1000.0);
        reloads.labelValues(status).inc();
    }

    private Optional<String> content() {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException reportedByParse) {
            return Optional.empty();
        }
    }

    private T parse(Optional<String> content) {
        return content.isEmpty()
                ? readOnce(setting, file, reader)
                : checked(setting, file, faults -> ConfigFileField.parse(content.get(), faults)
                        .map(reader));
    }

    @Override
    public void close() {
        loop.close();
    }
}
