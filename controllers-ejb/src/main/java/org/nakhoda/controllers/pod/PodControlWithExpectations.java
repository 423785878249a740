package org.nakhoda.controllers.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.Expectations;
import org.nakhoda.client.write.WriteErrors;

/**
 * Makes and removes the pods of one kind's objects, and knows what of that the cache does not show yet: until it does, its pods
 * cannot be counted.
 */
public final class PodControlWithExpectations {
    private final Expectations<ObjectName> expectations;

    /** @param kind of the objects that control the pods */
    public PodControlWithExpectations(Informer<Pod> pods, String kind, InstantSource clock) {
        expectations = new Expectations<>(clock);
        pods.onChange(change -> observe(change, kind));
    }

    private void observe(InformerEvent<Pod> change, String kind) {
        PodOwnerLookup.controllerName(change.latest(), kind).ifPresent(owner -> {
            if (change.isAddition()) {
                expectations.creationObserved(owner);
            }
            if (change.isDeletion() || OwnerReferences.isTerminating(change.latest())) {
                expectations.deletionObserved(
                        owner, change.latest().getMetadata().getUid());
            }
        });
    }

    /** Whether the cache shows all that was written for an object. Ask before reading the pods, or they may be older than the answer. */
    public boolean areSeen(ObjectName owner) {
        return expectations.satisfied(owner);
    }

    /** To be called when the object is gone. */
    public void forget(ObjectName owner) {
        expectations.forget(owner);
    }

    /**
     * Makes pods in growing batches.
     *
     * @param creation makes the pod with this index, or throws
     * @throws KubernetesClientException the last refusal, if there was one that matters
     */
    public void create(ObjectName owner, int count, IntConsumer creation) {
        write(owner, count, creation, List.of(), pod -> false);
    }

    /**
     * Removes pods, all of them if it can.
     *
     * @param deletion asks for a pod's deletion; false if it was gone already
     * @throws KubernetesClientException the last refusal, if there was one
     */
    public void delete(ObjectName owner, List<Pod> victims, Predicate<Pod> deletion) {
        write(owner, 0, i -> {}, victims, deletion);
    }

    /** Both in one round, neither of which a refusal of the other holds up. */
    public void write(ObjectName owner, int count, IntConsumer creation, List<Pod> victims, Predicate<Pod> deletion) {
        expectations.expect(
                owner,
                count,
                victims.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet()));
        List<KubernetesClientException> refusals = new ArrayList<>();
        int attempted = PodControl.inGrowingBatches(count, i -> {
            try {
                creation.accept(i);
                return true;
            } catch (KubernetesClientException e) {
                expectations.creationObserved(owner);
                if (!WriteErrors.isNamespaceTerminating(e)) {
                    refusals.add(e);
                }
                return false;
            }
        });
        expectations.creationsObserved(owner, count - attempted);
        for (Pod victim : victims) {
            boolean awaited = false;
            try {
                awaited = deletion.test(victim);
            } catch (KubernetesClientException e) {
                refusals.add(e);
            } finally {
                if (!awaited) {
                    expectations.deletionObserved(owner, victim.getMetadata().getUid());
                }
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.get(refusals.size() - 1);
        }
    }
}
