package org.nakhoda.node.eviction;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.image.ImageGarbageCollector;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.stats.EvictionSignalCollector;
import org.nakhoda.node.stats.PodUsage;
import org.nakhoda.node.stats.ResourceAvailability;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kubelet's eviction manager, which checks the node every ten seconds. While something is short it ends one pod each time, and waits
 * until that is gone. Limits of disk have a thread of their own, for counting files may take long, and memory cannot wait.
 */
public final class EvictionManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EvictionManager.class);
    private static final Duration LOOK = Duration.ofSeconds(10);
    private static final Duration LONGEST_END = Duration.ofSeconds(30);
    private static final Duration COLLECT = Duration.ofMinutes(5);

    private final NodeSettings settings;
    private final EvictionSignalCollector meter;
    private final NodePressureConditions pressure;
    private final ImageGarbageCollector images;
    private final Pods pods;
    private final EvictionThresholds shortages;
    private final BiConsumer<String, String> warnings;
    private final OperationMetrics activity;
    private final InstantSource clock;
    private final ScheduledExecutorService threads;

    /** The node's pods, as far as evictions need them. */
    public interface Pods {
        List<Pod> active();

        /**
         * @param longestGrace of the pod's own
         * @return completes when nothing of the pod takes anything any more
         */
        CompletableFuture<Void> evict(String uid, String message, Duration longestGrace);
    }

    /** @param warnings takes the reason and the message of each event of the node */
    public EvictionManager(
            NodeSettings settings,
            EvictionSignalCollector meter,
            NodePressureConditions pressure,
            ImageGarbageCollector images,
            Pods pods,
            BiConsumer<String, String> warnings,
            OperationMetrics activity,
            InstantSource clock,
            ThreadFactory factory) {
        this.settings = settings;
        this.meter = meter;
        this.pressure = pressure;
        this.images = images;
        this.pods = pods;
        this.shortages = new EvictionThresholds(settings);
        this.warnings = warnings;
        this.activity = activity;
        this.clock = clock;
        this.threads = Executors.newScheduledThreadPool(2, factory);
    }

    /** Once all pods of the node are known. */
    public void start() {
        repeat(this::relieve, LOOK);
        repeat(this::enforceLimits, LOOK);
        repeat(this::collectImages, COLLECT);
    }

    private void repeat(Runnable task, Duration pause) {
        threads.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (CriException e) {
                        LOG.debug("Failed to get pod statistics from the container runtime: {}", e.getMessage());
                    } catch (RuntimeException e) {
                        LOG.warn("Failed to check for node pressure, retrying in {} s", pause.toSeconds(), e);
                    }
                },
                0,
                pause.toSeconds(),
                TimeUnit.SECONDS);
    }

    private Optional<ThresholdBreach> due() {
        EvictionThresholds.Breaches found = shortages.among(meter.levels(), clock.instant());
        for (ThresholdBreach one : found.all()) {
            if (pressure.seen(one.condition())) {
                LOG.warn(
                        "Node pressure {}: {} is {}, below the threshold {}. Pods will be evicted{}; free"
                                + " up resources, or change the setting {}",
                        one.condition().type(),
                        one.signal().text(),
                        one.available(),
                        one.threshold(),
                        one.soft() ? " after the grace period" : "",
                        (one.soft() ? Setting.EVICTION_SOFT : Setting.EVICTION_HARD).key());
            }
        }
        return found.due();
    }

    private void relieve() {
        Optional<ThresholdBreach> due = due();
        if (due.isEmpty()) {
            return;
        }
        warnings.accept(
                "EvictionThresholdMet", "Attempting to reclaim " + due.get().resource());
        boolean imagesApart = due.get().isOfDisk() && meter.imagesApart();
        if (due.get().isEasedByRemovingImages(imagesApart)) {
            images.free(Long.MAX_VALUE);
            due = due();
        }
        due.ifPresent(worst -> worst.victim(meter.of(pods.active(), worst.isOfDisk()), imagesApart)
                .ifPresent(use -> {
                    Duration grace = worst.soft() ? settings.soft().longestPodGrace() : Duration.ZERO;
                    evict(use, worst.signal().text(), worst.message(use), grace)
                            .completeOnTimeout(null, grace.plus(LONGEST_END).toSeconds(), TimeUnit.SECONDS)
                            .join();
                }));
    }

    private void enforceLimits() {
        List<Pod> limited = pods.active().stream()
                .filter(pod -> !PodSpecs.isCritical(pod) && EphemeralStorageLimits.areStated(pod))
                .toList();
        if (!limited.isEmpty()) {
            meter.of(limited, true).forEach(use -> EphemeralStorageLimits.breach(use)
                    .ifPresent(breach -> evict(use, breach.signal(), breach.message(), Duration.ZERO)));
        }
    }

    private CompletableFuture<Void> evict(PodUsage use, String signal, String message, Duration grace) {
        activity.happened(OperationMetrics.Kind.EVICTION, signal);
        LOG.warn("Evicted pod {}: {}", PodIdentity.of(use.pod()), message);
        return pods.evict(use.pod().getMetadata().getUid(), message, grace);
    }

    private void collectImages() {
        ResourceAvailability disk = meter.levels().get(Signal.IMAGE_BYTES);
        long hundredth = disk == null ? 0 : disk.capacity() / 100;
        boolean full = disk != null
                && settings.imagesHigh() < 100
                && disk.available() <= hundredth * (100 - settings.imagesHigh());
        images.free(full ? hundredth * (100 - settings.imagesLow()) - disk.available() : 0);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
