package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.cycle.BoundedExecutor;
import org.nakhoda.scheduler.cycle.SchedulingReporter;
import org.nakhoda.scheduler.explain.SchedulingExplanation;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.queue.RequeuePosition;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Reports by Events, by the PodScheduled condition and by the subresource {@code scheduling}, off the scheduling thread. */
public final class ApiSchedulingReporter implements SchedulingReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ApiSchedulingReporter.class);

    private final UntypedObjectClient objects;
    private final Function<PodInfo, EventRecorder> events;
    private final PendingPodStatusWriter statuses;
    private final BoundedExecutor lane;
    private final InstantSource clock;

    /** @param events of the scheduler that a pod names */
    public ApiSchedulingReporter(
            KubernetesClient client,
            Lister<Pod> pods,
            Function<PodInfo, EventRecorder> events,
            BoundedExecutor lane,
            InstantSource clock) {
        this.objects = new UntypedObjectClient(client);
        this.events = events;
        this.statuses = new PendingPodStatusWriter(client, pods, lane, clock);
        this.lane = lane;
        this.clock = clock;
    }

    static ObjectReference reference(PodInfo pod) {
        ObjectReference reference = new ObjectReference();
        reference.setApiVersion("v1");
        reference.setKind("Pod");
        reference.setNamespace(pod.namespace());
        reference.setName(pod.name());
        reference.setUid(pod.uid());
        return reference;
    }

    @Override
    public void scheduled(PodInfo pod, SchedulingDecision.Placed decision) {
        events.apply(pod)
                .record(
                        reference(pod),
                        EventRecorder.Type.NORMAL,
                        "Scheduled",
                        "Successfully assigned " + pod + " to " + decision.node());
        explain(pod, explanation -> explanation.placed(decision));
    }

    @Override
    public void preparing(PodInfo pod, String node) {
        statuses.nominate(pod, node);
    }

    @Override
    public void unschedulable(
            PodInfo pod,
            SchedulingDecision.Unschedulable decision,
            Optional<String> nominated,
            RequeuePosition standing,
            Set<ClusterEvent.Kind> wakesOn) {
        String message = decision.message();
        events.apply(pod).record(reference(pod), EventRecorder.Type.WARNING, "FailedScheduling", message);
        statuses.tell(pod, "Unschedulable", message, nominated);
        explain(pod, explanation -> explanation
                .unschedulable(decision, message, nominated)
                .queue(standing, wakesOn));
    }

    @Override
    public void failed(PodInfo pod, String why) {
        events.apply(pod).record(reference(pod), EventRecorder.Type.WARNING, "FailedScheduling", why);
        statuses.tell(pod, "SchedulerError", why, Optional.empty());
        explain(pod, explanation -> explanation.failed(why));
    }

    @Override
    public void awaitRoom() throws InterruptedException {
        lane.awaitRoom();
    }

    private void explain(PodInfo pod, UnaryOperator<SchedulingExplanation> writing) {
        Instant now = clock.instant();
        lane.execute(() -> {
            JsonNode explanation =
                    writing.apply(new SchedulingExplanation(pod, now)).json();
            try {
                objects.replace(DefaultBinder.path(pod) + "/" + PodSchedulingKind.SUBRESOURCE, explanation);
            } catch (KubernetesClientException e) {
                LOG.debug("Failed to record the scheduling decision for pod {}: {}", pod, e.getMessage());
            }
        });
    }
}
