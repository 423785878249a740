package org.nakhoda.scheduler.explain;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.scheduling.WhatIfKind;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.informer.ProjectingInformer;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.client.write.UntypedObjectClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers the objects of the kind WhatIf in their status, one at a time, and deletes them after ten minutes. */
public final class WhatIfController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WhatIfController.class);
    private static final Duration RETENTION = Duration.ofMinutes(10);
    private static final int MOST_LISTED = 1000;

    private final KubernetesClient client;
    private final UntypedObjectClient objects;
    private final SimulatedScaling scaling;
    private final Supplier<SchedulingSimulation> simulations;
    private final Executor executor;
    private final InstantSource clock;
    private final ProjectingInformer<JsonNode> whatIfs;
    private final Set<String> answered = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final AtomicBoolean dirty = new AtomicBoolean();

    public WhatIfController(
            KubernetesClient client,
            Lister<Pod> pods,
            Supplier<SchedulingSimulation> simulations,
            Executor executor,
            InstantSource clock) {
        this.client = client;
        this.objects = new UntypedObjectClient(client);
        this.scaling = new SimulatedScaling(client, pods);
        this.simulations = simulations;
        this.executor = executor;
        this.clock = clock;
        this.whatIfs = new ProjectingInformer<>(
                client, WhatIfKind.PATH, executor, json -> Optional.of(Json.parse(json)), this::sync);
    }

    public void start() {
        whatIfs.start();
    }

    /** Processes all objects on another thread. Called on every change, and by a timer for expiry and failed writes. */
    public void sync() {
        dirty.set(true);
        if (!whatIfs.all().isEmpty() && syncing.compareAndSet(false, true)) {
            executor.execute(() -> {
                try {
                    dirty.set(false);
                    whatIfs.all().forEach(this::process);
                    answered.retainAll(whatIfs.all().stream()
                            .map(one -> JsonTreeAccessors.text(one, "metadata", "uid"))
                            .toList());
                } finally {
                    syncing.set(false);
                }
                if (dirty.get()) {
                    sync();
                }
            });
        }
    }

    private void process(JsonNode whatIf) {
        String uid = JsonTreeAccessors.text(whatIf, "metadata", "uid");
        String path = WhatIfKind.PATH + "/" + JsonTreeAccessors.text(whatIf, "metadata", "name");
        try {
            if (JsonTreeAccessors.text(whatIf, "status", "phase").isEmpty() && !answered.contains(uid)) {
                ObjectNode patch = Json.object();
                patch.putObject("metadata").put("uid", uid);
                objects.mergePatch(path + "/status", patch.set("status", answer(whatIf.path("spec"))));
                answered.add(uid);
            } else if (!whatIf.path("metadata").has("deletionTimestamp")
                    && Instant.parse(JsonTreeAccessors.text(whatIf, "metadata", "creationTimestamp"))
                            .plus(RETENTION)
                            .isBefore(clock.instant())) {
                UidPreconditionDelete.plain().at(path, uid, client);
            }
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to process WhatIf {}, retrying later: {}", path, e.getMessage());
        }
    }

    private ObjectNode answer(JsonNode spec) {
        List<SimulatedPlacement> outcomes;
        try {
            SchedulingSimulation simulation = simulations.get();
            if (spec.has("drain")) {
                simulation.drain(JsonTreeAccessors.text(spec, "drain"));
            } else if (spec.has("addNodeLike")) {
                simulation.addNodeLike(JsonTreeAccessors.text(spec, "addNodeLike"));
            } else if (spec.has("removeZone")) {
                simulation.removeZone(JsonTreeAccessors.text(spec, "removeZone"));
            } else {
                scaling.apply(spec.path("scale"), simulation);
            }
            outcomes = simulation.run();
        } catch (RuntimeException e) {
            LOG.debug("Failed to evaluate WhatIf {}", spec, e);
            return Json.object()
                    .put("phase", WhatIfKind.FAILED)
                    .put("message", Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
        ObjectNode status = Json.object().put("phase", WhatIfKind.ANSWERED);
        for (SimulatedPlacement.Outcome fate : SimulatedPlacement.Outcome.values()) {
            status.put(
                    word(fate),
                    outcomes.stream().filter(one -> one.fate() == fate).count());
        }
        outcomes.stream()
                .sorted(Comparator.comparing(SimulatedPlacement::fate))
                .limit(MOST_LISTED)
                .forEach(one -> status.withArrayProperty("pods")
                        .addObject()
                        .put("fate", word(one.fate()))
                        .put("namespace", one.namespace())
                        .put("name", one.name())
                        .put("from", one.from())
                        .put("to", one.to())
                        .put(
                                "message",
                                one.message()
                                        .substring(0, Math.min(one.message().length(), 600))));
        return status;
    }

    private static String word(SimulatedPlacement.Outcome fate) {
        return fate.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void close() {
        whatIfs.stop();
    }
}
