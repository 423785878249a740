package org.nakhoda.node.cpu;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.Container;
import org.nakhoda.node.cri.v1.ContainerState;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves running containers off the CPUs that another container gets exclusively, before that one starts, and back when it has ended. It
 * stands after {@link CpuManager} among the node's equipment. A container that was being made during a move is found by the next.
 */
public final class SharedCpuPool implements NodeResourceManager, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCpuPool.class);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final CpuManager cpus;
    private final CriClient cri;
    private final Executor executor;
    private final Consumer<String> wake;
    private final Future<?> looking;
    private final AtomicBoolean asked = new AtomicBoolean();
    private final Object moving = new Object();

    /** Of the pods that have just been given processors: whether the others have been moved since. */
    private final Map<String, Boolean> cleared = new ConcurrentHashMap<>();

    /** What the runtime was last told, by the containers' ids. */
    @GuardedBy("moving")
    private final Map<String, String> told = new HashMap<>();

    public SharedCpuPool(
            CpuManager cpus, CriClient cri, Executor executor, ScheduledExecutorService timer, Consumer<String> wake) {
        this.cpus = cpus;
        this.cri = cri;
        this.executor = executor;
        this.wake = wake;
        this.looking = timer.scheduleWithFixedDelay(this::soon, 0, LOOK.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public Optional<Rejection> allot(Pod pod) {
        if (!cpus.withOwnProcessors(pod).isEmpty()) {
            cleared.put(pod.getMetadata().getUid(), false);
            soon();
        }
        return Optional.empty();
    }

    @Override
    public boolean prepare(Pod pod) {
        return cleared.getOrDefault(pod.getMetadata().getUid(), true);
    }

    @Override
    public void release(String uid) {
        if (cleared.remove(uid) != null) {
            soon();
        }
    }

    private void soon() {
        if (!asked.getAndSet(true)) {
            executor.execute(this::move);
        }
    }

    private void move() {
        List<String> waiting;
        synchronized (moving) {
            asked.set(false);
            waiting = cleared.entrySet().stream()
                    .filter(pod -> !pod.getValue())
                    .map(Map.Entry::getKey)
                    .toList();
            try {
                List<Container> alive = cri.listContainers(Map.of()).stream()
                        .filter(one -> one.getState() == ContainerState.CONTAINER_RUNNING
                                || one.getState() == ContainerState.CONTAINER_CREATED)
                        .toList();
                told.keySet().retainAll(alive.stream().map(Container::getId).collect(Collectors.toSet()));
                for (Container container : alive) {
                    moveLocked(container);
                }
            } catch (CriException e) {
                LOG.debug("Failed to list containers: {}", e.getMessage());
                return;
            }
        }
        waiting.forEach(uid -> cleared.replace(uid, true));
        waiting.forEach(wake);
    }

    @GuardedBy("moving")
    private void moveLocked(Container container) {
        String uid = container.getLabelsOrDefault(RuntimeLabels.POD_UID, "");
        String ids = cpus.runsOn(uid, container.getMetadata().getName());
        if (uid.isEmpty() || ids.equals(told.get(container.getId()))) {
            return;
        }
        try {
            cri.updateContainerResources(
                    container.getId(),
                    LinuxContainerResources.newBuilder().setCpusetCpus(ids).build());
            // one that is being started may have been given its former processors already
            if (container.getState() == ContainerState.CONTAINER_RUNNING) {
                told.put(container.getId(), ids);
            }
        } catch (CriException e) {
            LOG.warn(
                    "Failed to move container {} to the CPUs {}, retrying: {}", container.getId(), ids, e.getMessage());
        }
    }

    @Override
    public void close() {
        looking.cancel(false);
    }
}
