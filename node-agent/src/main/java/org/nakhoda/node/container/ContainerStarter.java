package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import org.nakhoda.node.budget.PodWorkerHeapBudget;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.PodSandboxConfig;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.image.ImagePullRequest;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.log.ContainerLogSymlinks;

/** Brings one container from nothing to running: image, configuration, creation, start, and the hook after the start. */
public final class ContainerStarter {
    private final PodWorkerHeapBudget budget = new PodWorkerHeapBudget(16 << 20);
    private final CriClient cri;
    private final ImagePuller images;
    private final CriContainerConfigBuilder configs;
    private final ContainerLogSymlinks links;
    private final LifecycleHooks hooks;
    private final PodEvents events;
    private final ExecutorService executor;

    public ContainerStarter(
            CriClient cri,
            ImagePuller images,
            CriContainerConfigBuilder configs,
            ContainerLogSymlinks links,
            PodEvents events,
            ExecutorService executor) {
        this.links = links;
        this.cri = cri;
        this.images = images;
        this.configs = configs;
        this.hooks = new LifecycleHooks(cri);
        this.events = events;
        this.executor = executor;
    }

    /** How far it has come. */
    public sealed interface Outcome {
        /** It runs. */
        record Started(String containerId) implements Outcome {}

        /** The image is on its way; the pod is woken when it is there. */
        record Pulling() implements Outcome {}

        /** It has to wait. An empty reason leaves the status as it is. */
        record Waiting(String reason, String message, Optional<Instant> retryAt) implements Outcome {}
    }

    /** Where a container is started. */
    public record SandboxTarget(String sandboxId, PodSandboxConfig sandbox, String address) {}

    /** The part of the inputs that is known before the image is. */
    @FunctionalInterface
    public interface InputsForImage {
        CriContainerConfigBuilder.Inputs with(Image image);
    }

    /**
     * @param abandoned completes when the pod is to end: the hook is not waited for any longer then
     * @throws ContainerStartException if it failed; an event says so already
     */
    public Outcome start(
            Pod pod, Container container, SandboxTarget place, InputsForImage inputs, CompletableFuture<Void> abandoned)
            throws ContainerStartException {
        Map<ImagePullRequest, ImagePuller.ImageState.Ready> ready = new LinkedHashMap<>();
        List<ImagePullRequest> wishes = ImagePullRequest.of(pod, container);
        for (ImagePullRequest request : wishes) {
            ImagePuller.ImageState response = images.ask(pod, request);
            if (response instanceof ImagePuller.ImageState.Unavailable unavailable) {
                return unavailable(pod, request, unavailable);
            }
            if (response instanceof ImagePuller.ImageState.Ready there) {
                ready.put(request, there);
            }
        }
        if (ready.size() < wishes.size()) {
            return new Outcome.Pulling();
        }
        images.used(pod.getMetadata().getUid(), container.getName());
        Map<String, Image> volumes = new HashMap<>();
        ready.forEach((request, there) -> {
            events.normal(pod, container.getName(), "Pulled", pulledMessage(request, there));
            volumes.put(request.volume(), there.image());
        });
        Image own = volumes.remove("");
        String id;
        try (PodWorkerHeapBudget.Lease lease = budget.lease()) {
            ContainerConfig config = configure(inputs.with(own), volumes);
            if (!lease.growTo(config.getSerializedSize())) {
                throw failed(
                        pod,
                        container,
                        ContainerStartException.config(
                                "the node is starting other containers with large variables; this one will be retried"));
            }
            id = create(pod, container, place, config);
            runIn(pod, container, id);
            links.add(
                    pod.getMetadata(),
                    container.getName(),
                    id,
                    Path.of(place.sandbox().getLogDirectory(), config.getLogPath()));
        } finally {
            configs.release(pod, container);
        }
        if (container.getLifecycle() != null && container.getLifecycle().getPostStart() != null) {
            postStart(pod, container, id, place.address(), abandoned);
        }
        return new Outcome.Started(id);
    }

    private Outcome unavailable(Pod pod, ImagePullRequest request, ImagePuller.ImageState.Unavailable unavailable) {
        if (unavailable.reason().equals("ImagePullBackOff")) {
            events.normal(pod, request.container(), "BackOff", "Back-off pulling image \"" + request.image() + "\"");
            events.warning(pod, request.container(), "Failed", "Error: ImagePullBackOff");
        } else if (unavailable.fresh()) {
            String reason =
                    switch (unavailable.reason()) {
                        case "InvalidImageName" -> "InspectFailed";
                        case "ErrImageNeverPull" -> "ErrImageNeverPull";
                        default -> "Failed";
                    };
            String message = unavailable.reason().equals("ErrImagePull")
                    ? capitalized(unavailable.message())
                    : unavailable.message();
            events.warning(pod, request.container(), reason, message);
            events.warning(pod, request.container(), "Failed", "Error: " + unavailable.reason());
        }
        return new Outcome.Waiting(unavailable.reason(), unavailable.message(), Optional.of(unavailable.retryAt()));
    }

    private static String capitalized(String message) {
        return message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1);
    }

    private static String pulledMessage(ImagePullRequest request, ImagePuller.ImageState.Ready ready) {
        if (ready.pulled().isEmpty()) {
            return "Container image \"" + request.image()
                    + "\" already present on machine and can be accessed by the pod";
        }
        ImagePuller.PullTimes took = ready.pulled().get();
        return "Successfully pulled image \"" + request.image() + "\" in " + readable(took.pulling()) + " ("
                + readable(took.waited()) + " including waiting). Image size: "
                + ready.image().getSize() + " bytes.";
    }

    private static String readable(Duration time) {
        return time.toMillis() < 1000 ? time.toMillis() + "ms" : time.toMillis() / 1000.0 + "s";
    }

    private ContainerConfig configure(CriContainerConfigBuilder.Inputs inputs, Map<String, Image> volumes)
            throws ContainerStartException {
        try {
            return configs.of(inputs, volumes);
        } catch (CriException e) {
            throw failed(
                    inputs.pod(),
                    inputs.container(),
                    new ContainerStartException("CreateContainerError", e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw failed(inputs.pod(), inputs.container(), ContainerStartException.config(e.getMessage()));
        } catch (ContainerStartException e) {
            throw failed(inputs.pod(), inputs.container(), e);
        }
    }

    private String create(Pod pod, Container container, SandboxTarget place, ContainerConfig config)
            throws ContainerStartException {
        try {
            String id = cri.createContainer(place.sandboxId(), config, place.sandbox());
            events.normal(pod, container.getName(), "Created", "Created container: " + container.getName());
            return id;
        } catch (CriException e) {
            throw failed(pod, container, new ContainerStartException("CreateContainerError", e.getMessage()));
        }
    }

    private void runIn(Pod pod, Container container, String id) throws ContainerStartException {
        try {
            cri.startContainer(id);
            events.normal(pod, container.getName(), "Started", "Started container " + container.getName());
        } catch (CriException e) {
            throw failed(pod, container, new ContainerStartException("RunContainerError", e.getMessage()));
        }
    }

    private ContainerStartException failed(Pod pod, Container container, ContainerStartException failure) {
        events.warning(pod, container.getName(), "Failed", "Error: " + failure.getMessage());
        return failure;
    }

    private void postStart(Pod pod, Container container, String id, String address, CompletableFuture<Void> abandoned)
            throws ContainerStartException {
        CompletableFuture<Void> hook = CompletableFuture.runAsync(
                () -> {
                    try {
                        hooks.run(container.getLifecycle().getPostStart(), container, id, address, Duration.ZERO);
                    } catch (LifecycleHooks.HookException | InterruptedException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
        try {
            CompletableFuture.anyOf(hook, abandoned).join();
        } catch (CompletionException e) {
            String message = "PostStartHook failed: " + e.getCause().getMessage();
            events.warning(pod, container.getName(), "FailedPostStartHook", message);
            cri.stopContainer(id, Duration.ofSeconds(2));
            throw new ContainerStartException("PostStartHookError", message);
        }
    }
}
