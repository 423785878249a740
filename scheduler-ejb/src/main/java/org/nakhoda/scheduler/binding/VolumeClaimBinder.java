package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.client.volume.VolumeReservation;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.scheduler.plugin.ClaimBindingChoice;
import org.nakhoda.scheduler.plugin.StorageLister;
import org.nakhoda.scheduler.plugin.VolumeBinding;

/**
 * Tells the controllers and the provisioners which node a claim's volume is wanted on, by reserving a volume or by the claim's
 * annotation, and waits for them without a thread.
 */
public final class VolumeClaimBinder implements VolumeBinding.Binder {
    private final KubernetesClient client;
    private final StorageLister storage;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();

    private record Waiting(Set<ObjectName> claims, String node, CompletableFuture<Void> bound) {}

    public VolumeClaimBinder(KubernetesClient client, StorageLister storage) {
        this.client = client;
        this.storage = storage;
    }

    @Override
    public CompletionStage<Void> bind(List<ClaimBindingChoice> choices, String node, Duration timeout) {
        Set<ObjectName> claims =
                choices.stream().map(choice -> ObjectName.of(choice.claim())).collect(Collectors.toSet());
        Waiting one = new Waiting(claims, node, new CompletableFuture<>());
        // before anything is written, so that no answer is missed
        waiting.add(one);
        one.bound().whenComplete((done, fault) -> waiting.remove(one));
        try {
            choices.forEach(choice -> write(choice));
        } catch (RuntimeException e) {
            one.bound().completeExceptionally(e);
            return one.bound();
        }
        complete(one);
        return one.bound().orTimeout(timeout.toSeconds(), TimeUnit.SECONDS);
    }

    private void write(ClaimBindingChoice choice) {
        String node = choice.node();
        PersistentVolumeClaim claim = choice.claim();
        if (choice.volume().isPresent()) {
            VolumeReservation.write(choice.volume().get(), claim, client);
        } else if (!VolumeAnnotations.of(claim, VolumeAnnotations.SELECTED_NODE).equals(node)) {
            MergePatch.of(claim)
                    .ifUnchanged()
                    .metadata(metadata -> metadata.putObject("annotations").put(VolumeAnnotations.SELECTED_NODE, node))
                    .send(client);
        }
    }

    /** To be told of every change of a claim, after the cache shows it. */
    public void changed(InformerEvent<PersistentVolumeClaim> change) {
        ObjectName name = ObjectName.of(change.latest());
        for (Waiting one : waiting) {
            if (!one.claims().contains(name)) {
                continue;
            }
            if (change.isDeletion() || isGivenUp(change, one.node())) {
                one.bound()
                        .completeExceptionally(new IllegalStateException("persistentvolumeclaim \"" + name.name()
                                + "\" cannot be bound to a volume on this node"));
            } else {
                complete(one);
            }
        }
    }

    /** A provisioner that cannot serve on a node takes the node's name away, and another node is sought. */
    private static boolean isGivenUp(InformerEvent<PersistentVolumeClaim> change, String node) {
        Optional<PersistentVolumeClaim> before = change.before();
        return before.isPresent()
                && VolumeAnnotations.of(before.get(), VolumeAnnotations.SELECTED_NODE)
                        .equals(node)
                && !VolumeAnnotations.of(change.latest(), VolumeAnnotations.SELECTED_NODE)
                        .equals(node);
    }

    private void complete(Waiting one) {
        boolean allBound = one.claims().stream()
                .allMatch(name ->
                        storage.claim(name).filter(VolumeMatcher::isBound).isPresent());
        if (allBound) {
            one.bound().complete(null);
        }
    }
}
