package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes why a pod waits, and where room is made for it. Of several things to say the last is said, and none to a pod that is bound. */
final class PendingPodStatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PendingPodStatusWriter.class);
    private static final String CONDITION = "PodScheduled";
    private static final int ATTEMPTS = 5;
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(10), Duration.ofMillis(100));

    private final KubernetesClient client;
    private final UntypedObjectClient objects;
    private final Lister<Pod> pods;
    private final Executor executor;
    private final InstantSource clock;

    /** By uid; a pod is in here for as long as a task is writing to it. */
    private final Map<String, StatusUpdate> latest = new ConcurrentHashMap<>();

    /** @param reason null, as the message, if the condition stays as it is */
    private record StatusUpdate(String reason, String message, Optional<String> nominated) {}

    PendingPodStatusWriter(KubernetesClient client, Lister<Pod> pods, Executor executor, InstantSource clock) {
        this.client = client;
        this.objects = new UntypedObjectClient(client);
        this.pods = pods;
        this.executor = executor;
        this.clock = clock;
    }

    void tell(PodInfo pod, String reason, String message, Optional<String> nominated) {
        if (latest.put(pod.uid(), new StatusUpdate(reason, message, nominated)) == null) {
            executor.execute(() -> {
                StatusUpdate told;
                do {
                    told = latest.get(pod.uid());
                    write(pod, told);
                } while (!latest.remove(pod.uid(), told));
            });
        }
    }

    void nominate(PodInfo pod, String node) {
        tell(pod, null, null, Optional.of(node));
    }

    private void write(PodInfo info, StatusUpdate told) {
        Pod pod = pods.get(new ObjectName(info.namespace(), info.name())).orElse(null);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                if (attempt > 0) {
                    Thread.sleep(BACKOFF.delay(attempt - 1).toMillis());
                    pod = client.pods()
                            .inNamespace(info.namespace())
                            .withName(info.name())
                            .get();
                }
                if (pod != null
                        && pod.getMetadata().getUid().equals(info.uid())
                        && pod.getSpec().getNodeName() == null) {
                    patch(pod, told)
                            .ifPresent(patch -> objects.strategicPatch(DefaultBinder.path(info) + "/status", patch));
                }
                return;
            } catch (KubernetesClientException e) {
                LOG.debug("Failed to update the PodScheduled condition of pod {}: {}", info, e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Empty if the pod says so already. */
    private Optional<JsonNode> patch(Pod pod, StatusUpdate told) {
        Optional<PodCondition> before = pod.getStatus().getConditions().stream()
                .filter(one -> CONDITION.equals(one.getType()) && "False".equals(one.getStatus()))
                .findFirst();
        Optional<String> nominated = Optional.ofNullable(pod.getStatus().getNominatedNodeName());
        boolean said = told.reason() == null
                || before.filter(one -> told.reason().equals(one.getReason())
                                && told.message().equals(one.getMessage()))
                        .isPresent();
        if (said && nominated.equals(told.nominated())) {
            return Optional.empty();
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("resourceVersion", pod.getMetadata().getResourceVersion());
        ObjectNode status = patch.putObject("status")
                .put("nominatedNodeName", told.nominated().orElse(null));
        if (said) {
            return Optional.of(patch);
        }
        status.putArray("conditions")
                .addObject()
                .put("type", CONDITION)
                .put("status", "False")
                .put("reason", told.reason())
                .put("message", told.message())
                .put("observedGeneration", pod.getMetadata().getGeneration())
                .put(
                        "lastTransitionTime",
                        before.map(PodCondition::getLastTransitionTime)
                                .orElseGet(() -> Timestamps.time(clock.instant())));
        return Optional.of(patch);
    }
}
