package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.function.Function;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.cycle.Preemptor;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.node.ObjectNode;

/** Evicts the victims of preemption through the API. */
public final class ApiPreemptor implements Preemptor {
    private final KubernetesClient client;
    private final UntypedObjectClient objects;
    private final Function<PodInfo, EventRecorder> events;
    private final InstantSource clock;

    public ApiPreemptor(KubernetesClient client, Function<PodInfo, EventRecorder> events, InstantSource clock) {
        this.client = client;
        this.objects = new UntypedObjectClient(client);
        this.events = events;
        this.clock = clock;
    }

    /** The condition first: Jobs decide by it whether the pod's end counts as a failure. */
    @Override
    public void preempt(PodInfo victim, PodInfo by, String node) {
        String path = DefaultBinder.path(victim);
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", victim.uid());
        patch.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "DisruptionTarget")
                .put("status", "True")
                .put("reason", PodInfo.PREEMPTED)
                .put("message", by.spec().getSchedulerName() + ": preempting to accommodate a higher priority pod")
                .put("lastTransitionTime", Timestamps.time(clock.instant()));
        if (objects.strategicPatch(path + "/status", patch).isPresent()
                && UidPreconditionDelete.plain().at(path, victim.uid(), client)) {
            events.apply(by)
                    .record(
                            ApiSchedulingReporter.reference(victim),
                            EventRecorder.Type.NORMAL,
                            "Preempted",
                            "Preempted by pod " + by.uid() + " on node " + node);
        }
    }

    @Override
    public void deallocate(ResourceClaim claim) {
        MergePatch.of(claim)
                .ifUnchanged()
                .set(body -> body.putObject("status")
                        .putNull("allocation")
                        .putNull("reservedFor")
                        .putNull("devices"))
                .send(client, "status");
    }
}
