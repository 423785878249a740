package org.nakhoda.controllers.attachment;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.attachment.VolumeNodeAttachment.Step;
import org.nakhoda.controllers.context.ControllerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;

/**
 * Kubernetes' attach and detach controller. The key is the volume, so that two nodes never get it by two workers at once.
 *
 * <p>No volume is detached under a mount: an agent first enters it in {@code volumesInUse}, and mounts only if it then still stands
 * in {@code volumesAttached}. It is taken from there by a write that fails if the node has changed since it was seen not to use it.
 */
public final class AttachDetachController implements Reconciler<CsiVolumeId> {
    private static final Logger LOG = LoggerFactory.getLogger(AttachDetachController.class);
    private static final String NAME = "attachdetach-controller";
    private static final String FAILED = "FailedAttachVolume";
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    /** By volume, the nodes whose attachments were made here and which the cache has not shown yet. */
    private final Map<CsiVolumeId, Set<String>> unseen = new ConcurrentHashMap<>();

    /** By volume and node, since when no pod needs what is still in use. Another leader begins to count anew. */
    private final Map<CsiVolumeId, Map<String, Instant>> unneededSince = new ConcurrentHashMap<>();

    private final AttachmentLookup sites;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final InstantSource clock;

    private AttachDetachController(
            AttachmentLookup sites, KubernetesClient client, EventRecorder events, InstantSource clock) {
        this.sites = sites;
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    public static ControllerRunner<CsiVolumeId> runner(ControllerContext context) {
        AttachmentLookup sites = new AttachmentLookup(context.informers());
        KubernetesClient client = context.clientFor(NAME);
        ControllerRunner.Builder<CsiVolumeId> runner = context.runner(
                "attachdetach",
                new AttachDetachController(sites, client, context.events(client, NAME), context.clock()));
        sites.feeds().forEach(runner::fedBy);
        return runner.build();
    }

    @Override
    public Result reconcile(CsiVolumeId volume) {
        Instant now = clock.instant();
        List<VolumeNodeAttachment> all = sites.of(volume, attachments(volume));
        boolean taken = all.stream().anyMatch(site -> site.attachment().isPresent());
        Map<String, Instant> before = unneededSince.getOrDefault(volume, Map.of());
        Map<String, Instant> waiting = new HashMap<>();
        Result result = Result.done();
        for (VolumeNodeAttachment cached : all) {
            Instant since = before.getOrDefault(cached.name(), now);
            Duration unneeded = Duration.between(since, now);
            VolumeNodeAttachment site =
                    switch (cached.next(taken, unneeded)) {
                        case REPORT, WITHDRAW, DETACH ->
                            cached.with(Optional.ofNullable(
                                    client.nodes().withName(cached.name()).get()));
                        default -> cached;
                    };
            Step step = site.next(taken, unneeded);
            take(step, site, all);
            taken |= step == Step.ATTACH;
            if (step == Step.AWAIT_UNMOUNT) {
                waiting.put(site.name(), since);
            }
            if (step == Step.AWAIT_UNMOUNT || step == Step.AWAIT_NODE) {
                result = Result.after(LOOK_AGAIN);
            }
        }
        unneededSince.compute(volume, (same, old) -> waiting.isEmpty() ? null : waiting);
        return result;
    }

    /** With those that the cache is late for: overlooking one would give the volume to a second node. */
    private List<VolumeAttachment> attachments(CsiVolumeId volume) {
        List<VolumeAttachment> all = new ArrayList<>(sites.attachments(volume));
        Set<String> nodes = new HashSet<>(unseen.getOrDefault(volume, Set.of()));
        all.forEach(seen -> nodes.remove(seen.getSpec().getNodeName()));
        for (String node : List.copyOf(nodes)) {
            Optional.ofNullable(client.resources(VolumeAttachment.class)
                            .withName(volume.attachmentName(node))
                            .get())
                    .ifPresentOrElse(all::add, () -> nodes.remove(node));
        }
        unseen.compute(volume, (same, old) -> nodes.isEmpty() ? null : nodes);
        return all;
    }

    private void take(Step step, VolumeNodeAttachment site, List<VolumeNodeAttachment> all) {
        switch (step) {
            case ATTACH -> attach(site);
            case REFUSE -> site.users().forEach(user -> events.warning(user.pod(), FAILED, refusal(user, site, all)));
            case COMPLAIN -> {
                String why = site.attachment()
                        .orElseThrow()
                        .getStatus()
                        .getAttachError()
                        .getMessage();
                site.users()
                        .forEach(user -> events.warning(
                                user.pod(), FAILED, "AttachVolume.Attach failed for " + named(user) + " : " + why));
            }
            case REPORT -> {
                report(site, true);
                site.users()
                        .forEach(user -> events.normal(
                                user.pod(),
                                "SuccessfulAttachVolume",
                                "AttachVolume.Attach succeeded for " + named(user)));
            }
            case WITHDRAW -> report(site, false);
            case DETACH -> detach(site);
            case NONE, AWAIT_NODE, AWAIT_UNMOUNT -> {}
        }
    }

    private void attach(VolumeNodeAttachment site) {
        CsiVolumeId volume = site.volume();
        unseen.computeIfAbsent(volume, same -> new HashSet<>()).add(site.name());
        client.resource(new VolumeAttachmentBuilder()
                        .withNewMetadata()
                        .withName(volume.attachmentName(site.name()))
                        .addToAnnotations(AttachmentLookup.MARK, volume.uniqueName())
                        .endMetadata()
                        .withNewSpec()
                        .withAttacher(volume.driver())
                        .withNodeName(site.name())
                        .withNewSource()
                        .withPersistentVolumeName(
                                site.users().get(0).by().getMetadata().getName())
                        .endSource()
                        .endSpec()
                        .build())
                .create();
    }

    private void detach(VolumeNodeAttachment site) {
        if (site.node().filter(site.volume()::isAttachedTo).isPresent()) {
            report(site, false);
        }
        if (site.node().filter(site.volume()::isInUseOn).isPresent()) {
            LOG.warn("Force-detaching volume {} from node {}", site.volume().uniqueName(), site.name());
        }
        UidPreconditionDelete.plain().of(site.attachment().orElseThrow(), client);
    }

    private void report(VolumeNodeAttachment site, boolean attached) {
        Node node = site.node().orElseThrow();
        String name = site.volume().uniqueName();
        MergePatch.of(node)
                .ifUnchanged()
                .set(body -> {
                    ArrayNode list = body.putObject("status").putArray("volumesAttached");
                    Stream.ofNullable(node.getStatus())
                            .flatMap(status -> status.getVolumesAttached().stream())
                            .filter(other -> !name.equals(other.getName()))
                            .forEach(other -> list.addObject()
                                    .put("name", other.getName())
                                    .put("devicePath", other.getDevicePath()));
                    if (attached) {
                        list.addObject().put("name", name).put("devicePath", "");
                    }
                })
                .send(client, "status");
    }

    /** Pods of other namespaces are not the reader's to know. */
    private static String refusal(
            VolumeNodeAttachment.User user, VolumeNodeAttachment site, List<VolumeNodeAttachment> all) {
        String namespace = user.pod().getMetadata().getNamespace();
        String holders = all.stream()
                .filter(other ->
                        !other.name().equals(site.name()) && other.attachment().isPresent())
                .flatMap(other -> other.users().stream())
                .map(holder -> holder.pod().getMetadata())
                .filter(holder -> holder.getNamespace().equals(namespace))
                .map(ObjectMeta::getName)
                .sorted()
                .collect(Collectors.joining(", "));
        return "Multi-Attach error for " + named(user)
                + (holders.isEmpty()
                        ? " Volume is already exclusively attached to one node and can't be attached to another"
                        : " Volume is already used by pod(s) " + holders);
    }

    private static String named(VolumeNodeAttachment.User user) {
        return "volume \"" + user.by().getMetadata().getName() + "\"";
    }
}
