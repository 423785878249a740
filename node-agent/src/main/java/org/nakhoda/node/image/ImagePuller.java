package org.nakhoda.node.image;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.event.PodEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets images in the background. {@link #ask} never waits: it says what is known now, and the pod is woken when that
 * changes. Pods that want the same image with the same credentials share a pull. After a failure an image is left alone for
 * 10 s, then twice as long each time, at most 5 minutes.
 *
 * <pre>
 * idle --> queued --> running --> idle, and those who waited are served, or are told of the failure
 * </pre>
 */
public final class ImagePuller {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePuller.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(5));
    private static final Duration BETWEEN_NEWS = Duration.ofSeconds(30);

    private final Object lock = new Object();
    private final CriClient cri;
    private final ImagePullCredentials credentials;
    private final ImagePullAuthorizationRecords records;
    private final ImagePullAttempt registries;
    private final ImagePullQueue queue;
    private final PodEvents events;
    private final InstantSource clock;
    private final Consumer<String> wake;

    @GuardedBy("lock")
    private final Map<Source, Pull> pulls = new HashMap<>();

    private record Source(String image, ImagePullCredentials.PodCredentials own) {}

    private record Requester(String podUid, ImagePullRequest wish) {}

    /** @param told when it has last heard of the pull */
    private record Waiter(Pod pod, Instant since, Instant told) {}

    /** @param waited from the container's first question on */
    public record PullTimes(Duration pulling, Duration waited) {}

    /** The last pull from one source, under way or over. All but {@code waiting} and {@code arrived} is read and written under the lock. */
    private final class Pull implements ImagePullQueue.Task {
        private final Source source;
        private final Map<Requester, Waiter> waiting = new ConcurrentHashMap<>();
        private final Map<Requester, PullTimes> served = new HashMap<>();
        private final Set<Requester> toldOfFailure = new HashSet<>();
        private boolean underWay;
        private boolean running;
        private volatile boolean arrived;
        private int failures;
        private String error = "";
        private Instant retryAt = Instant.MIN;

        Pull(Source source) {
            this.source = source;
        }

        @Override
        public boolean abandoned() {
            return waiting.isEmpty();
        }

        @Override
        public void run() {
            carryOut(this);
        }
    }

    /** What there is to say about an image. */
    public sealed interface ImageState {
        /** It can be used. The time is there if it has been pulled for this container. */
        record Ready(Image image, Optional<PullTimes> pulled) implements ImageState {}

        /** It is on its way, and events say so. */
        record Pulling() implements ImageState {}

        /** It cannot be had before {@code retryAt}; {@code fresh} if this container has not been told yet. */
        record Unavailable(String reason, String message, Instant retryAt, boolean fresh) implements ImageState {}
    }

    /**
     * @param most how many are pulled at once
     * @param wake gets the uid of each pod that waited for a pull which has ended
     */
    public ImagePuller(
            CriClient cri,
            ImagePullCredentials credentials,
            ImagePullAuthorizationRecords records,
            int most,
            Executor executor,
            PodEvents events,
            InstantSource clock,
            Consumer<String> wake) {
        this.cri = cri;
        this.credentials = credentials;
        this.records = records;
        this.registries = new ImagePullAttempt(cri, credentials, records);
        this.queue = new ImagePullQueue(executor, most);
        this.events = events;
        this.clock = clock;
        this.wake = wake;
    }

    /** Says whether the image can be used, and begins to get it if its policy says so. A pull counts until {@link #used}. */
    public ImageState ask(Pod pod, ImagePullRequest wish) {
        String image = wish.image();
        Instant now = clock.instant();
        if (!ImageReferences.isName(image)) {
            String message = "couldn't parse image name \"" + image + "\": invalid reference format";
            return new ImageState.Unavailable("InvalidImageName", message, now.plus(BACKOFF.most()), true);
        }
        Requester asker = new Requester(pod.getMetadata().getUid(), wish);
        // before the image is looked for: a pull may end between the two
        Optional<PullTimes> served = served(asker);
        Optional<Image> present = cri.imageStatus(image);
        if (present.isPresent()
                && (served.isPresent()
                        || (!wish.policy().equals("Always")
                                && records.mayUse(image, present.get(), () -> credentials
                                        .of(pod, image, name -> {})
                                        .proofs())))) {
            return served.isPresent() ? new ImageState.Ready(present.get(), served) : usable(present.get(), asker);
        }
        if (wish.policy().equals("Never")) {
            // the same whether it is missing or somebody else's
            String message = "Container image \"" + image + "\" is not present with pull policy of Never";
            return new ImageState.Unavailable("ErrImageNeverPull", message, now.plus(BACKOFF.base()), true);
        }
        List<String> unusable = new ArrayList<>();
        Source source = new Source(image, credentials.of(pod, image, unusable::add));
        List<Runnable> afterwards = new ArrayList<>();

        synchronized (lock) {
            Pull pull = pulls.computeIfAbsent(source, Pull::new);
            if (served.isEmpty() && pull.served.containsKey(asker)) {
                return new ImageState.Pulling(); // it has just ended, and the pod is woken
            }
            pull.served.remove(asker);
            if (!pull.underWay && now.isBefore(pull.retryAt)) {
                return failedLocked(pull, asker);
            }
            if (!pull.waiting.containsKey(asker) && !unusable.isEmpty()) {
                afterwards.add(() -> events.warning(
                        pod,
                        "",
                        "FailedToRetrieveImagePullSecret",
                        "Unable to retrieve some image pull secrets (" + String.join(", ", unusable)
                                + "); attempting to pull the image may not succeed."));
            }
            waitLocked(pull, pod, asker, now, afterwards);
        }
        afterwards.forEach(Runnable::run);
        return new ImageState.Pulling();
    }

    /** Whose own pull has just brought the image is woken when that is wound up, and then hears that it was pulled. */
    private ImageState usable(Image image, Requester asker) {
        synchronized (lock) {
            return pulls.values().stream().anyMatch(pull -> pull.arrived && pull.waiting.containsKey(asker))
                    ? new ImageState.Pulling()
                    : new ImageState.Ready(image, served(asker));
        }
    }

    private Optional<PullTimes> served(Requester asker) {
        synchronized (lock) {
            return pulls.values().stream()
                    .map(pull -> pull.served.get(asker))
                    .filter(took -> took != null)
                    .findFirst();
        }
    }

    @GuardedBy("lock")
    private ImageState failedLocked(Pull pull, Requester asker) {
        String image = pull.source.image;
        String cause = "failed to pull image \"" + image + "\": " + pull.error;
        return pull.toldOfFailure.add(asker)
                ? new ImageState.Unavailable("ErrImagePull", cause, pull.retryAt, true)
                : new ImageState.Unavailable(
                        "ImagePullBackOff",
                        "Back-off pulling image \"" + image + "\": ErrImagePull: " + cause,
                        pull.retryAt,
                        false);
    }

    @GuardedBy("lock")
    private void waitLocked(Pull pull, Pod pod, Requester asker, Instant now, List<Runnable> afterwards) {
        String named = "image \"" + pull.source.image + "\"";
        Runnable queued = () -> tell(pod, asker, "Waiting for other pulls to finish before pulling " + named);
        Waiter before = pull.waiting.get(asker);
        if (before != null) {
            if (now.isAfter(before.told.plus(BETWEEN_NEWS))) {
                pull.waiting.put(asker, new Waiter(pod, before.since, now));
                long seconds = Duration.between(before.since, now).toSeconds();
                afterwards.add(
                        pull.running
                                ? () -> tell(pod, asker, "Still pulling " + named + " after " + seconds + "s")
                                : queued);
            }
            return;
        }
        pull.waiting.put(asker, new Waiter(pod, now, now));
        if (pull.running) {
            afterwards.add(() -> tell(pod, asker, "Pulling " + named));
        } else if (!pull.underWay) {
            pull.underWay = true;
            afterwards.add(() -> {
                if (!queue.add(pull)) {
                    queued.run();
                }
            });
        }
    }

    private void tell(Pod pod, Requester asker, String message) {
        events.normal(pod, asker.wish.container(), "Pulling", message);
    }

    private void carryOut(Pull pull) {
        Map<Requester, Waiter> waiting;
        synchronized (lock) {
            waiting = Map.copyOf(pull.waiting);
            pull.running = !waiting.isEmpty();
            pull.underWay = pull.running;
        }
        if (waiting.isEmpty()) {
            return;
        }
        String image = pull.source.image;
        Instant began = clock.instant();
        Optional<String> failure;
        try {
            waiting.forEach((asker, waiter) -> tell(waiter.pod, asker, "Pulling image \"" + image + "\""));
            failure = registries.pull(
                    waiting.values().iterator().next().pod, image, pull.source.own, () -> pull.arrived = true);
        } catch (RuntimeException e) {
            LOG.error("Failed to pull image {}", image, e);
            failure = Optional.of(e.toString());
        }
        finish(pull, began, failure).stream().map(Requester::podUid).distinct().forEach(wake);
    }

    /** @return who has waited */
    private Set<Requester> finish(Pull pull, Instant began, Optional<String> failure) {
        synchronized (lock) {
            Instant now = clock.instant();
            Map<Requester, Waiter> waiting = Map.copyOf(pull.waiting);
            pull.underWay = false;
            pull.running = false;
            pull.arrived = false;
            pull.error = failure.orElse("");
            pull.waiting.clear();
            pull.toldOfFailure.clear();
            if (failure.isEmpty()) {
                pull.failures = 0;
                pull.retryAt = Instant.MIN;
                waiting.forEach((asker, waiter) -> pull.served.put(
                        asker,
                        new PullTimes(
                                Duration.between(began, now),
                                Duration.between(waiter.since.isBefore(began) ? waiter.since : began, now))));
            } else if (!waiting.isEmpty()) {
                pull.retryAt = now.plus(BACKOFF.delay(pull.failures++));
            }
            return waiting.keySet();
        }
    }

    /** The container is made now: its next one has to pull again if its policy is Always. */
    public void used(String podUid, String container) {
        drop(asker -> asker.podUid.equals(podUid) && asker.wish.container().equals(container));
    }

    /** Drops what was kept for a pod that is gone. */
    public void forget(String podUid) {
        drop(asker -> asker.podUid.equals(podUid));
    }

    private void drop(Predicate<Requester> over) {
        synchronized (lock) {
            for (Pull pull : pulls.values()) {
                pull.served.keySet().removeIf(over);
                pull.toldOfFailure.removeIf(over);
                pull.waiting.keySet().removeIf(over);
            }
            Instant now = clock.instant();
            pulls.values()
                    .removeIf(pull -> !pull.underWay
                            && pull.served.isEmpty()
                            && pull.toldOfFailure.isEmpty()
                            && now.isAfter(pull.retryAt));
        }
        queue.makeRoom();
    }
}
