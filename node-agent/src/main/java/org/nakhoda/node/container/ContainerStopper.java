package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.spec.PodSpecs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops containers in the background: the preStop hook, then the stop signal and finally SIGKILL, all within the grace period. Asking again
 * for the same container does nothing, unless it is to end sooner than it was before.
 */
public final class ContainerStopper {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerStopper.class);

    /** After a hook a container has at least this long for itself. */
    private static final Duration LEAST = Duration.ofSeconds(2);

    private final Map<String, Instant> deadlines = new ConcurrentHashMap<>();

    /** The hooks that were begun ahead of their containers' stops, by the pod's uid and the container's id. */
    private final Map<String, Map<String, Future<?>>> ahead = new ConcurrentHashMap<>();

    private final CriClient cri;
    private final LifecycleHooks hooks;
    private final PodEvents events;
    private final ExecutorService executor;
    private final InstantSource clock;
    private final Consumer<String> done;

    /** @param done gets the uid of a pod of which a container has been stopped, or could not be */
    public ContainerStopper(
            CriClient cri, PodEvents events, ExecutorService executor, InstantSource clock, Consumer<String> done) {
        this.cri = cri;
        this.hooks = new LifecycleHooks(cri);
        this.events = events;
        this.executor = executor;
        this.clock = clock;
        this.done = done;
    }

    public boolean stopping(String containerId) {
        return deadlines.containsKey(containerId);
    }

    /** A sidecar learns by its hook that the pod ends, while its signal still waits for the containers that need it. */
    public void beginHook(Pod pod, RuntimeContainer container, Duration grace, String address) {
        if (!stopping(container.id())) {
            withHook(pod, container, grace).ifPresent(spec -> ahead.computeIfAbsent(
                            pod.getMetadata().getUid(), uid -> new ConcurrentHashMap<>())
                    .computeIfAbsent(container.id(), id -> hook(spec, container, grace, address)));
        }
    }

    /** None of the pod's containers runs any more. */
    public void forget(String uid) {
        Optional.ofNullable(ahead.remove(uid)).ifPresent(hooks -> hooks.values().forEach(hook -> hook.cancel(true)));
    }

    /**
     * @param from when the grace period begins. With the caller's time, a delay on the way here cannot look like a shortened grace
     *     period, which would cut the hook short.
     * @param address of the pod
     */
    public void stop(
            Pod pod, RuntimeContainer container, String message, Instant from, Duration grace, String address) {
        Instant deadline = from.plus(grace);
        Instant before = deadlines.get(container.id());
        if (before != null && !deadline.isBefore(before.minusSeconds(1))) {
            return;
        }
        deadlines.put(container.id(), deadline);
        if (before == null) {
            events.normal(pod, container.name(), "Killing", message);
        }
        boolean withHook = before == null;
        executor.execute(() -> {
            try {
                run(pod, container, grace, address, withHook);
            } catch (CriException e) {
                LOG.warn(
                        "Failed to stop container {} of pod {}: {}",
                        container.name(),
                        pod.getMetadata().getName(),
                        e.getMessage());
            } finally {
                deadlines.remove(container.id(), deadline);
                done.accept(pod.getMetadata().getUid());
            }
        });
    }

    private void run(Pod pod, RuntimeContainer container, Duration grace, String address, boolean withHook) {
        Instant began = clock.instant();
        Optional<Container> spec = withHook(pod, container, grace);
        Duration left = grace;
        if (withHook && spec.isPresent()) {
            preStop(pod, spec.get(), container, grace, address);
            left = grace.minus(Duration.between(began, clock.instant()));
            left = left.compareTo(LEAST) < 0 ? LEAST : left;
        }
        cri.stopContainer(container.id(), left);
    }

    private static Optional<Container> withHook(Pod pod, RuntimeContainer container, Duration grace) {
        return PodSpecs.container(pod, container.name())
                .filter(spec ->
                        spec.getLifecycle() != null && spec.getLifecycle().getPreStop() != null)
                .filter(spec -> container.running() && !grace.isZero());
    }

    private Future<?> hook(Container spec, RuntimeContainer container, Duration grace, String address) {
        return executor.submit(() -> {
            hooks.run(spec.getLifecycle().getPreStop(), spec, container.id(), address, grace);
            return null;
        });
    }

    private void preStop(Pod pod, Container spec, RuntimeContainer container, Duration grace, String address) {
        Future<?> begun =
                ahead.getOrDefault(pod.getMetadata().getUid(), Map.of()).get(container.id());
        Future<?> hook = begun == null ? hook(spec, container, grace, address) : begun;
        try {
            hook.get(grace.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            events.warning(
                    pod,
                    container.name(),
                    "FailedPreStopHook",
                    "PreStopHook failed: " + e.getCause().getMessage());
        } catch (TimeoutException e) {
            hook.cancel(true);
            events.warning(
                    pod, container.name(), "FailedPreStopHook", "PreStopHook did not finish within the grace period");
        } catch (CancellationException e) {
            LOG.debug("Container {} exited before its hook ran", container.id());
        } catch (InterruptedException e) {
            hook.cancel(true);
            Thread.currentThread().interrupt();
        }
    }
}
