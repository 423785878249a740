package org.nakhoda.node.registration;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.meta.NodeAgents;
import org.nakhoda.config.settings.NodeRegistrationSettings;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.RuntimeCondition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Registers the node and keeps its status true: looked at every 10 seconds (several times a second until it is ready),
 * written when it has changed, and every 5 minutes in any case.
 */
public final class NodeRegistration implements AutoCloseable {
    /** The Kubernetes release whose behaviour this agent has. */
    public static final String VERSION = "v1.37.0" + NodeAgents.VERSION_SUFFIX;

    private static final Logger LOG = LoggerFactory.getLogger(NodeRegistration.class);
    private static final Duration LOOK = Duration.ofSeconds(10);
    private static final Duration LOOK_UNTIL_READY = Duration.ofMillis(300);
    private static final Duration WRITE = Duration.ofMinutes(5);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(7));

    /** A master on the same machine starts together with the agent, and takes longer. */
    private static final int EXPECTED_FAILURES = 120;

    private final KubernetesClient client;
    private final CriClient cri;
    private final NodeObjectBuilder objects;
    private final String name;
    private final boolean lasting;
    private final CapacitySources room;
    private final InstantSource clock;
    private final EventRecorder events;
    private final Thread loop = new Thread(this::run, "node-status");
    private final Semaphore looks = new Semaphore(0);
    private volatile boolean closed;
    private Node known;
    private NodeStatus written;
    private Instant writtenAt = Instant.MIN;
    private boolean saidReady;

    /**
     * Where the node is reached.
     *
     * @param addresses an IPv6 one may follow the one that everybody uses
     * @param port of the agent's server
     * @param lasting whether the node is made again when somebody deletes it. A worker's is not, until its agent starts anew:
     *     so it leaves the cluster, as in Kubernetes
     */
    public record Address(String name, List<String> addresses, int port, boolean lasting) {}

    /**
     * What the machine has for pods.
     *
     * @param disk a path on the file system that they use
     * @param equipment adds what it has to a status
     */
    public record CapacitySources(
            Path disk, NodeSettings settings, Supplier<MachineHealth> health, Consumer<NodeStatus> equipment) {}

    public NodeRegistration(
            KubernetesClient client,
            CriClient cri,
            Address address,
            String runtimeVersion,
            CapacitySources room,
            EventRecorder events,
            InstantSource clock) {
        this.client = client;
        this.cri = cri;
        this.objects =
                new NodeObjectBuilder(address.name, address.addresses, address.port, runtimeVersion, room.settings);
        this.name = address.name;
        this.lasting = address.lasting;
        this.room = room;
        this.events = events;
        this.clock = clock;
        loop.setDaemon(true);
    }

    /** Registers the node, however long the API server may not be there; then keeps its status in the background. */
    public Node register() throws InterruptedException {
        RetryDelays retries = new RetryDelays(RETRY, EXPECTED_FAILURES);
        String complaint = "";
        while (true) {
            try {
                NodeStatus status = measure(null);
                Node registered = client.resource(objects.node(status)).createOr(existing -> null);
                if (registered == null || registered.getStatus() == null) {
                    registered = client.nodes().withName(name).get();
                    adopt(registered);
                }
                written = null;
                LOG.info("Registered node {}", name);
                loop.start();
                return registered;
            } catch (KubernetesClientException | CriException e) {
                if (!Objects.equals(complaint, e.getMessage())) {
                    complaint = e.getMessage();
                    LOG.warn("Failed to register node {}, retrying: {}", name, complaint);
                }
                Thread.sleep(retries.next().toMillis());
            }
        }
    }

    /** A node that was here before keeps what others have given it; its own labels are made right. */
    private void adopt(Node existing) {
        for (NodeRegistrationSettings.Taint taint : room.settings.registration().taints()) {
            if (existing.getSpec().getTaints().stream()
                    .noneMatch(has -> taint.key().equals(has.getKey()))) {
                events.warning(
                        existing,
                        "TaintNotApplied",
                        "node-taints applies only when a node is first registered. To add the taint now, run: kubectl taint node "
                                + name + " " + taint);
            }
        }
        boolean complete = existing.getMetadata().getLabels() != null
                && existing.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(objects.labels().entrySet())
                && Objects.requireNonNullElse(existing.getMetadata().getAnnotations(), Map.<String, String>of())
                        .entrySet()
                        .containsAll(objects.annotations().entrySet());
        if (!complete) {
            client.nodes().withName(name).edit(node -> new NodeBuilder(node)
                    .editMetadata()
                    .addToLabels(objects.labels())
                    .addToAnnotations(objects.annotations())
                    .endMetadata()
                    .build());
        }
        String providerId = room.settings.registration().providerId();
        if (!providerId.isEmpty() && existing.getSpec().getProviderID() == null) {
            client.nodes().withName(name).edit(node -> new NodeBuilder(node)
                    .editSpec()
                    .withProviderID(providerId)
                    .endSpec()
                    .build());
        }
    }

    private void run() {
        RetryDelays retries = new RetryDelays(RETRY);
        boolean failing = false;
        while (!closed) {
            Duration pause = LOOK;
            try {
                pause = update() ? LOOK : LOOK_UNTIL_READY;
                if (failing && written != null) {
                    LOG.info("Status updates of node {} succeed again", name);
                }
                retries.reset();
                failing = false;
            } catch (KubernetesClientException | CriException e) {
                if (!failing && !closed) {
                    LOG.warn("Failed to update the status of node {}, retrying: {}", name, e.getMessage());
                }
                failing = true;
                pause = retries.next();
            } catch (RuntimeException e) {
                LOG.error("Failed to update the status of node {}", name, e);
            }
            try {
                if (looks.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    looks.drainPermits();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Something has changed that the status tells of. */
    public void lookNow() {
        looks.release();
    }

    /** @return whether there is nothing to wait for: the node is ready, or was taken out of the cluster */
    boolean update() {
        Instant now = clock.instant();
        Node node = client.nodes().withName(name).get();
        if (node != null && isGivenUp(node)) {
            written = null;
        }
        if (written == null) {
            if (node == null && !lasting) {
                if (saidReady) {
                    LOG.warn(
                            "Node {} was deleted from the cluster; it registers again when its agent is restarted",
                            name);
                }
                saidReady = false;
                return true;
            }
            if (node == null) {
                client.resource(objects.node(measure(null))).create();
                return false;
            }
            known = node;
            written = node.getStatus() == null ? new NodeStatus() : node.getStatus();
        }
        NodeStatus status = measure(written);
        boolean ready = NodeObjectBuilder.isReady(status);
        if (NodeObjectBuilder.differ(written, status) || now.isAfter(writtenAt.plus(WRITE))) {
            write(status);
            NodeObjectBuilder.news(written, status).forEach(this::announce);
            written = status;
            writtenAt = now;
        }
        if (node != null && node.getStatus() != null) {
            makeAllocatable(AdvertisedResources.allocatablePatch(node.getStatus(), status));
        }
        if (ready && !saidReady) {
            LOG.info("Node {} is ready", name);
            announce("NodeReady");
        }
        saidReady = ready;
        return ready;
    }

    private void makeAllocatable(ObjectNode amounts) {
        if (!amounts.isEmpty()) {
            ObjectNode patch = Json.object();
            patch.putObject("status").set("allocatable", amounts);
            client.nodes()
                    .withName(name)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        }
    }

    private void announce(String reason) {
        events.normal(known, reason, "Node " + name + " status is now: " + reason);
    }

    /** The masters overwrite the conditions of a node that they have not heard of for a while, and it has to contradict them. */
    private static boolean isGivenUp(Node node) {
        return node.getStatus() != null && NodeObjectBuilder.isUnknown(node.getStatus());
    }

    private void write(NodeStatus status) {
        ObjectNode patch = Json.object();
        patch.set("status", Json.parse(client.getKubernetesSerialization().asJson(status)));
        if (objects.hasCloudProvider()) {
            patch.withObjectProperty("status").remove("addresses");
        } else {
            // they are merged by type, and a node may have two of one type
            ((ArrayNode) patch.path("status").path("addresses"))
                    .insert(0, Json.object().put("$patch", "replace"));
        }
        try {
            client.nodes()
                    .withName(name)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString());
        } catch (KubernetesClientException e) {
            written = null;
            throw e;
        }
    }

    private NodeStatus measure(NodeStatus before) {
        List<RuntimeCondition> conditions;
        List<Image> images;
        try {
            conditions = cri.status(false).getStatus().getConditionsList();
            images = cri.listImages();
        } catch (CriException e) {
            RuntimeCondition down = RuntimeCondition.newBuilder()
                    .setType("RuntimeReady")
                    .setReason("RuntimeUnreachable")
                    .setMessage(e.getMessage())
                    .build();
            conditions = List.of(down, down.toBuilder().setType("NetworkReady").build());
            images = List.of();
        }
        long total = 0;

        try {
            total = Files.getFileStore(room.disk).getTotalSpace();
        } catch (IOException e) {
            LOG.debug("{}: {}", room.disk, e.toString());
        }
        NodeStatus status = objects.status(
                before,
                new NodeObjectBuilder.Measurements(conditions, images, room.health.get(), total, clock.instant()));
        room.equipment.accept(status);
        return status;
    }

    @Override
    public void close() {
        closed = true;
        loop.interrupt();
    }
}
