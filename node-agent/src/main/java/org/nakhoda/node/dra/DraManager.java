package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.resourcemanager.AllocatedResourcesStatus;
import org.nakhoda.node.resourcemanager.ContainerEdits;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.spec.PodSpecs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kubelet's DRA manager: provides the devices of a pod's ResourceClaims to its worker. Drivers are asked beside that loop, by one task a
 * pod at a time.
 */
public final class DraManager implements NodeResourceManager {
    private static final Logger LOG = LoggerFactory.getLogger(DraManager.class);

    /** Most drivers undo a claim in less, and the pod then needs no further turn. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(1);

    private final ClaimPreparer preparations;
    private final DraDriverRegistry drivers;
    private final Dependencies dependencies;

    /** Each ends with what went wrong, if anything did. */
    private final Map<String, CompletableFuture<Optional<String>>> tasks = new ConcurrentHashMap<>();

    /** Pods that have ended, and whose claims are to be undone, also if nobody asks again. */
    private final Set<String> leaving = ConcurrentHashMap.newKeySet();

    /** @param inRuntime whether the runtime has, or may have, a sandbox of the pod with this uid */
    public record Dependencies(
            Executor executor, PodEvents events, Consumer<String> wake, Predicate<String> inRuntime) {}

    public DraManager(ClaimPreparer preparations, DraDriverRegistry drivers, Dependencies dependencies) {
        this.preparations = preparations;
        this.drivers = drivers;
        this.dependencies = dependencies;
        drivers.onChange(() -> Stream.concat(preparations.pods().stream(), tasks.keySet().stream())
                .forEach(dependencies.wake));
    }

    @Override
    public boolean prepare(Pod pod) {
        if (!PodClaimNames.any(pod) || preparations.areDone(pod)) {
            return true;
        }
        String uid = pod.getMetadata().getUid();
        tasks.compute(
                uid,
                (same, last) -> last != null && !last.isDone()
                        ? last
                        : CompletableFuture.supplyAsync(() -> prepareNow(pod), dependencies.executor));
        return false;
    }

    private Optional<String> prepareNow(Pod pod) {
        try {
            preparations.prepare(pod);
            dependencies.wake.accept(pod.getMetadata().getUid());
            return Optional.empty();
        } catch (ResourceClaimException e) {
            dependencies.events.warning(
                    pod, "", "FailedPrepareDynamicResources", "Failed to prepare dynamic resources: " + e.getMessage());
            return Optional.of(e.getMessage());
        }
    }

    /** The container's claims, each with the devices that it gets of them. */
    public List<ClaimPreparationRecord> of(Pod pod, Container container) {
        return preparations.of(pod.getMetadata().getUid()).stream()
                .map(use -> use.narrowedTo(PodClaimNames.requests(pod, container, use.alias())))
                .filter(use -> !use.devices().isEmpty())
                .toList();
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) {
        of(pod, container).stream()
                .flatMap(use -> use.devices().stream())
                .flatMap(device -> device.cdiIds().stream())
                .forEach(id -> ContainerEdits.offerCdiDevice(config, id));
    }

    @Override
    public void report(Pod pod, PodStatus status) {
        for (ClaimPreparationRecord use : preparations.of(pod.getMetadata().getUid())) {
            if (use.devices().isEmpty() || use.alias().equals(PodClaimNames.EXTENDED)) {
                continue;
            }
            for (Container container : PodSpecs.allContainers(pod)) {
                for (String request : PodClaimNames.requests(pod, container, use.alias())) {
                    String name = "claim:" + use.alias() + (request.isEmpty() ? "" : "/" + request);
                    AllocatedResourcesStatus.add(
                            status, container.getName(), name, health(use.narrowedTo(List.of(request))));
                }
            }
        }
    }

    /** Of several devices that go by one id, the worst speaks. */
    private List<ResourceHealth> health(ClaimPreparationRecord use) {
        List<String> worse = List.of("Healthy", "Unknown", "Unhealthy");
        return List.copyOf(use.devices().stream()
                .map(drivers::health)
                .collect(Collectors.toMap(
                        ResourceHealth::getResourceID,
                        one -> one,
                        BinaryOperator.maxBy(Comparator.comparing(one -> worse.indexOf(one.getHealth()))),
                        TreeMap::new))
                .values());
    }

    @Override
    public void release(String uid) throws IOException {
        if (!tasks.containsKey(uid) && preparations.of(uid).isEmpty()) {
            return;
        }
        leaving.add(uid);
        Optional<String> fault;
        try {
            fault = unprepare(uid).get(SHORT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("its DRA driver has not responded yet", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        if (!preparations.of(uid).isEmpty()) {
            throw new IOException(fault.orElse("its claims were still being prepared"));
        }
        tasks.remove(uid);
        leaving.remove(uid);
    }

    private CompletableFuture<Optional<String>> unprepare(String uid) {
        return tasks.compute(
                uid,
                (same, last) -> last != null && !last.isDone()
                        ? last
                        : CompletableFuture.supplyAsync(() -> unprepareNow(uid), dependencies.executor));
    }

    private Optional<String> unprepareNow(String uid) {
        try {
            preparations.unprepare(uid);
            return Optional.empty();
        } catch (ResourceClaimException e) {
            LOG.debug("Failed to unprepare the ResourceClaims of pod {}, retrying: {}", uid, e.getMessage());
            return Optional.of(e.getMessage());
        }
    }

    /** A pod that is nobody's keeps its devices while it may run: who stops it releases it. */
    @Override
    public void keepOnly(Set<String> uids) {
        preparations.pods().stream()
                .filter(uid -> !uids.contains(uid) && !dependencies.inRuntime.test(uid))
                .forEach(leaving::add);
    }

    /** To be called every few seconds. */
    public void look() {
        for (String uid : List.copyOf(leaving)) {
            CompletableFuture<Optional<String>> last = tasks.get(uid);
            if ((last == null || last.isDone()) && preparations.of(uid).isEmpty()) {
                tasks.remove(uid);
                leaving.remove(uid);
            } else {
                unprepare(uid);
            }
        }
    }
}
