package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.ContainerState;
import org.nakhoda.node.csi.VolumePublication.Phase;
import org.nakhoda.node.resourcemanager.NodeResourceManager.Rejection;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.volume.VolumeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles each CSI volume in a loop of its own. Pod workers declare the state that they need, and are woken when it is reached. A driver
 * never gets two calls about one volume at a time, and a slow volume holds up no other.
 */
final class CsiVolumeReconciler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CsiVolumeReconciler.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(2));
    private static final Duration LOOK_AGAIN = Duration.ofMillis(300);
    private static final Duration BETWEEN_VISITS = Duration.ofSeconds(5);
    private static final Duration LONG_WAIT = Duration.ofMinutes(2);
    private static final int WORKERS = 32;

    private final Map<VolumePublication.Key, DesiredState> wishes = new ConcurrentHashMap<>();
    private final CsiVolumeManager.Dependencies dependencies;
    private final VolumePublicationStore publications;
    private final NodeAttachmentTracker attachments;
    private final CsiDriverRegistry drivers;
    private final VolumePublisher publisher;
    private final VolumeUnpublisher unpublisher;
    private final ControllerRunner<CsiVolumeId> runner;

    private enum Goal {
        KEEP,
        /** Its pod's containers have ended. */
        RELEASE,
        /** Its pod was deleted while the agent was away, and may still run. */
        ABANDON
    }

    /** What is wanted for a publication. One that was read from the disk has none until its pod is heard of. */
    private static final class DesiredState {
        private final CompletableFuture<Void> gone = new CompletableFuture<>();
        private volatile Goal goal = Goal.KEEP;
        private volatile Optional<Pod> pod = Optional.empty();
        private volatile boolean visitDue;
        /** Whether the back-off is void, because the goal has changed or the driver has come. */
        private volatile boolean news;

        // touched by the volume's loop only
        private int failures;
        private Instant notBefore = Instant.MIN;
        private Instant visitedAt = Instant.EPOCH;
        private Optional<Instant> waitingSince = Optional.empty();
    }

    CsiVolumeReconciler(
            CsiVolumeManager.Dependencies dependencies,
            VolumePublicationStore publications,
            NodeAttachmentTracker attachments,
            CsiDriverRegistry drivers,
            VolumePublisher publisher) {
        this.dependencies = dependencies;
        this.publications = publications;
        this.attachments = attachments;
        this.drivers = drivers;
        this.publisher = publisher;
        this.unpublisher = new VolumeUnpublisher(publications);
        this.runner = ControllerRunner.<CsiVolumeId>named("csi-volumes", this::turn, dependencies.executor())
                .workers(WORKERS)
                .queue(() -> new WorkQueue<>(BACKOFF))
                .build();
        runner.start();
    }

    /** Has it published, or looked after if it is. */
    void keep(Pod pod, VolumePublication publication) {
        DesiredState request = wish(publication, Goal.KEEP);
        request.pod = Optional.of(pod);
        request.visitDue = true;
        runner.add(publication.id());
    }

    /** @return completes when nothing of it is left; at once for what was abandoned, for which no pod's object waits */
    CompletableFuture<Void> release(VolumePublication publication) {
        DesiredState known = wishes.get(publication.key());
        if (known != null && known.goal == Goal.ABANDON) {
            return CompletableFuture.completedFuture(null);
        }
        DesiredState request = wish(publication, Goal.RELEASE);
        if (publications.get(publication.key()).isEmpty()) {
            // the loop has finished meanwhile
            wishes.remove(publication.key());
            return CompletableFuture.completedFuture(null);
        }
        runner.add(publication.id());
        return request.gone;
    }

    void abandon(VolumePublication publication) {
        wish(publication, Goal.ABANDON);
        runner.add(publication.id());
    }

    void driverArrived(String name) {
        for (VolumePublication publication : publications.all()) {
            DesiredState request = wishes.get(publication.key());
            if (request != null && publication.id().driver().equals(name)) {
                request.news = true;
                runner.add(publication.id());
            }
        }
    }

    private DesiredState wish(VolumePublication publication, Goal goal) {
        DesiredState request = wishes.computeIfAbsent(publication.key(), key -> new DesiredState());
        if (request.goal != goal) {
            request.goal = goal;
            request.news = true;
        }
        return request;
    }

    private Result turn(CsiVolumeId volume) {
        Result result = Result.done();
        int before = publications.ofVolume(volume).size();
        for (VolumePublication publication : publications.ofVolume(volume)) {
            DesiredState request = wishes.get(publication.key());
            if (request != null) {
                result = result.orSooner(attempt(publication, request));
            }
        }
        List<VolumePublication> left = publications.ofVolume(volume);
        if (left.stream().noneMatch(VolumePublication::attached)) {
            attachments.report();
        }
        if (left.size() < before) {
            // who waits for a volume that is for one pod may have it now
            left.stream()
                    .flatMap(other -> Stream.ofNullable(wishes.get(other.key())))
                    .forEach(request -> request.news = true);
            return left.isEmpty() ? result : Result.after(LOOK_AGAIN);
        }
        return result;
    }

    private Result attempt(VolumePublication publication, DesiredState request) {
        Instant now = dependencies.clock().instant();
        if (request.news) {
            request.news = false;
            request.failures = 0;
        } else if (request.failures > 0 && now.isBefore(request.notBefore)) {
            return Result.after(Duration.between(now, request.notBefore));
        }
        boolean keep = request.goal == Goal.KEEP;
        try {
            return keep ? provide(publication, request, now) : remove(publication, request);
        } catch (IOException | VolumeException | KubernetesClientException | CriException e) {
            String message = (keep ? "MountVolume.SetUp" : "UnmountVolume.TearDown") + " failed for volume \""
                    + publication.subject().name() + "\" : " + e.getMessage();
            request.pod.ifPresent(
                    pod -> dependencies.events().warning(pod, "", keep ? "FailedMount" : "FailedUnmount", message));
            if (request.failures == 0) {
                LOG.warn(
                        "Failed to reconcile a CSI volume of pod {}, retrying: {}",
                        publication.subject().podUid(),
                        message);
            }
            return backOff(request);
        }
    }

    private Result backOff(DesiredState request) {
        Duration delay = BACKOFF.delay(Math.min(10, request.failures++));
        request.notBefore = dependencies.clock().instant().plus(delay);
        return Result.after(delay);
    }

    private Result provide(VolumePublication publication, DesiredState request, Instant now)
            throws IOException, VolumeException {
        if (request.pod.isEmpty()) {
            return Result.done();
        }
        Pod pod = request.pod.get();
        if (publication.usable()) {
            // a driver that is away, as all are when the agent starts, takes nothing from the pod; its arrival brings a
            // turn
            return request.visitDue && drivers.has(publication.id().driver())
                    ? visit(pod, publication, request, now)
                    : Result.done();
        }
        // between the pod's turns only the cache is watched
        boolean watching = request.waitingSince.isPresent() && !request.visitDue;
        request.visitDue = false;
        if ((watching && publisher.awaitsAttachment(publication))
                || !publisher.publish(
                        pod, publication, drivers.named(publication.id().driver()))) {
            return awaitAttachment(pod, publication, request, now);
        }
        request.failures = 0;
        request.waitingSince = Optional.empty();
        request.visitedAt = dependencies.clock().instant();
        dependencies.wake().accept(publication.subject().podUid());
        return Result.done();
    }

    private Result awaitAttachment(Pod pod, VolumePublication publication, DesiredState request, Instant now) {
        Instant since = request.waitingSince.orElse(now);
        if (!now.isBefore(since.plus(LONG_WAIT))) {
            if (givesUp(publication)) {
                return Result.done();
            }
            dependencies
                    .events()
                    .warning(
                            pod,
                            "",
                            "FailedMount",
                            "Unable to attach or mount volumes: volume \""
                                    + publication.subject().name()
                                    + "\" is not attached to this node; see VolumeAttachment "
                                    + publication.id().attachmentName(dependencies.nodeName()));
            since = now;
        }
        request.waitingSince = Optional.of(since);
        return Result.after(LOOK_AGAIN);
    }

    /**
     * A pod for whose volume the node has no slot fails, so that its controller makes another. Only where the driver corrects its limit:
     * else the scheduler would send that one here, too.
     */
    private boolean givesUp(VolumePublication publication) {
        String driver = publication.id().driver();
        Optional<String> lack = drivers.limitPeriod(driver).flatMap(any -> attachments.lackOfSlots(publication.id()));
        lack.ifPresent(words -> {
            drivers.refreshLimit(driver);
            dependencies
                    .fail()
                    .accept(
                            publication.subject().podUid(),
                            new Rejection(
                                    "VolumeAttachmentLimitExceeded",
                                    "Pod was rejected: Node has reached its volume attachment limit, and volume \""
                                            + publication.subject().name() + "\" is not attached: " + words));
        });
        return lack.isPresent();
    }

    /** As often as the pod has a turn, which is once a minute at least. */
    private Result visit(Pod pod, VolumePublication publication, DesiredState request, Instant now)
            throws IOException, VolumeException {
        Instant due = request.visitedAt.plus(BETWEEN_VISITS);
        if (now.isBefore(due)) {
            return Result.after(Duration.between(now, due));
        }
        request.visitedAt = now;
        if (!publisher.tend(pod, publication, drivers.named(publication.id().driver()))) {
            return backOff(request);
        }
        request.visitDue = false;
        request.failures = 0;
        return Result.done();
    }

    private Result remove(VolumePublication publication, DesiredState request) throws IOException, VolumeException {
        String uid = publication.subject().podUid();
        if (request.goal == Goal.ABANDON && runs(uid)) {
            // a container keeps its own mount, and would write to a disk that is being detached
            return Result.after(Duration.ofSeconds(1));
        }
        if (publication.phase() == Phase.WANTED) {
            unpublisher.forget(publication);
        } else {
            unpublisher.undo(publication, drivers.named(publication.id().driver()));
        }
        wishes.remove(publication.key());
        request.gone.complete(null);
        dependencies.wake().accept(uid);
        return Result.done();
    }

    private boolean runs(String podUid) {
        return dependencies.cri().listContainers(Map.of(RuntimeLabels.POD_UID, podUid)).stream()
                .anyMatch(container -> container.getState() == ContainerState.CONTAINER_RUNNING);
    }

    @Override
    public void close() {
        runner.stop();
    }
}
