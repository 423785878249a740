package org.nakhoda.node.runtime;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.Container;
import org.nakhoda.node.cri.v1.ContainerState;
import org.nakhoda.node.cri.v1.PodSandbox;
import org.nakhoda.node.cri.v1.PodSandboxState;

/** Lists all that runs in two calls to the runtime, however many pods there are, and one more for each new sandbox. */
public final class RunningPodLister {
    private final CriClient cri;
    private final Supplier<Collection<Pod>> pods;

    /** By sandbox: what one is from stays the same. */
    private final Map<String, String> sandboxImages = new ConcurrentHashMap<>();

    /** @param pods as the API knows them; their statuses have the names of images */
    public RunningPodLister(CriClient cri, Supplier<Collection<Pod>> pods) {
        this.cri = cri;
        this.pods = pods;
    }

    public List<RunningPod> list() {
        Map<String, List<Container>> containers = cri.listContainers(Map.of()).stream()
                .filter(container -> container.getState() == ContainerState.CONTAINER_RUNNING)
                .collect(Collectors.groupingBy(Container::getPodSandboxId));
        Map<String, String> images = imageNames();
        List<RunningPod> running = new ArrayList<>();
        for (PodSandbox sandbox : cri.listPodSandboxes(Map.of())) {
            if (sandbox.getState() == PodSandboxState.SANDBOX_READY) {
                running.add(new RunningPod(
                        new PodIdentity(
                                sandbox.getMetadata().getNamespace(),
                                sandbox.getMetadata().getName(),
                                sandbox.getMetadata().getUid()),
                        sandbox.getId(),
                        sandboxImages.computeIfAbsent(sandbox.getId(), cri::podSandboxImage),
                        instant(sandbox.getCreatedAt()),
                        containers.getOrDefault(sandbox.getId(), List.of()).stream()
                                .map(container -> member(container, images))
                                .toList()));
            }
        }
        sandboxImages
                .keySet()
                .retainAll(running.stream().map(RunningPod::sandboxId).collect(Collectors.toSet()));
        return running;
    }

    private static RunningPod.Member member(Container container, Map<String, String> images) {
        return new RunningPod.Member(
                container.getId(),
                container.getMetadata().getName(),
                images.getOrDefault(container.getId(), container.getImage().getImage()),
                instant(container.getCreatedAt()));
    }

    /** By container. */
    private Map<String, String> imageNames() {
        Map<String, String> names = new HashMap<>();
        for (Pod pod : pods.get()) {
            if (pod.getStatus() != null) {
                Stream.of(
                                pod.getStatus().getInitContainerStatuses(),
                                pod.getStatus().getContainerStatuses(),
                                pod.getStatus().getEphemeralContainerStatuses())
                        .flatMap(List::stream)
                        .filter(status -> status.getContainerID() != null && status.getImage() != null)
                        .forEach(status -> names.put(id(status), status.getImage()));
            }
        }
        return names;
    }

    /** Statuses have {@code RUNTIME://ID}. */
    private static String id(ContainerStatus status) {
        return status.getContainerID().replaceFirst("^.*://", "");
    }

    private static Instant instant(long nanos) {
        return Instant.ofEpochSecond(nanos / 1_000_000_000L, nanos % 1_000_000_000L);
    }
}
