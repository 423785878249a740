package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.node.resourcemanager.AllocationCheckpoint;

/**
 * Has drivers prepare a claim for the first pod that uses it, and undo that after the last. Calls wait for drivers, and those about the
 * same claim for each other.
 */
public final class ClaimPreparer {
    private final AllocationCheckpoint<ClaimPreparationRecord> uses;
    private final DraDriverRegistry drivers;
    private final ResourceClaimClient api;
    private final String boot;
    private final Map<String, CompletableFuture<Void>> busy = new ConcurrentHashMap<>();

    private interface Step {
        void run() throws ResourceClaimException, IOException;
    }

    public ClaimPreparer(DraDriverRegistry drivers, ResourceClaimClient api, Path file, String boot)
            throws IOException {
        this.uses = new AllocationCheckpoint<>(file, ClaimPreparationRecord.class);
        this.drivers = drivers;
        this.api = api;
        this.boot = boot;
    }

    List<ClaimPreparationRecord> of(String uid) {
        return uses.of(uid);
    }

    Set<String> pods() {
        return uses.byHolder().keySet();
    }

    boolean areDone(Pod pod) {
        try {
            return missing(pod).isEmpty();
        } catch (ResourceClaimException notNamedYet) {
            return false;
        }
    }

    private List<PodClaimNames.ClaimName> missing(Pod pod) throws ResourceClaimException {
        return PodClaimNames.of(pod).stream()
                .filter(named -> of(pod.getMetadata().getUid()).stream()
                        .noneMatch(use -> use.alias().equals(named.alias())
                                && use.preparedIn().equals(boot)))
                .toList();
    }

    void prepare(Pod pod) throws ResourceClaimException {
        String uid = pod.getMetadata().getUid();
        for (PodClaimNames.ClaimName named : missing(pod)) {
            ClaimPreparationRecord use;
            try {
                use = PodClaimNames.use(pod, named, api.claim(pod.getMetadata().getNamespace(), named.name()));
            } catch (KubernetesClientException e) {
                throw new ResourceClaimException(
                        "failed to read ResourceClaim " + named.name() + ": " + e.getMessage());
            }
            alone(use, () -> prepare(uid, use));
        }
    }

    private void prepare(String uid, ClaimPreparationRecord use) throws ResourceClaimException, IOException {
        Optional<ClaimPreparationRecord> shared = uses.all()
                .filter(other ->
                        other.uid().equals(use.uid()) && other.preparedIn().equals(boot))
                .findFirst();
        if (shared.isPresent()) {
            note(uid, use.with(shared.get().devices(), boot));
            return;
        }
        // After a forced deletion, the scheduler may give a new claim the device that the old one's pod still has.
        Optional<ClaimPreparationRecord> predecessor = uses.all()
                .filter(other -> other.namespace().equals(use.namespace())
                        && other.name().equals(use.name())
                        && !other.uid().equals(use.uid()))
                .findFirst();
        if (predecessor.isPresent()) {
            throw new ResourceClaimException(
                    "old ResourceClaim with same name %s and different UID %s still exists (previous pod force-deleted?!)"
                            .formatted(use.name(), predecessor.get().uid()));
        }
        // a pod whose driver was never there must be free to go without it
        List<DraPluginClient> links = new ArrayList<>();
        for (String driver : use.drivers()) {
            links.add(drivers.link(driver));
        }
        note(uid, use);
        List<ClaimPreparationRecord.Prepared> devices = new ArrayList<>();
        for (DraPluginClient link : links) {
            devices.addAll(link.prepare(use));
        }
        note(uid, use.with(devices, boot));
    }

    private void note(String uid, ClaimPreparationRecord use) throws IOException {
        if (!of(uid).contains(use)) {
            uses.put(
                    uid,
                    use,
                    old -> old.alias().equals(use.alias()) && old.uid().equals(use.uid()));
        }
    }

    void unprepare(String uid) throws ResourceClaimException {
        for (ClaimPreparationRecord use : of(uid)) {
            alone(use, () -> {
                if (uses.all().filter(other -> other.uid().equals(use.uid())).count() == 1) {
                    note(uid, use.with(List.of(), ""));
                    for (String driver : use.drivers()) {
                        drivers.link(driver).unprepare(use);
                    }
                }
                uses.removeIf((pod, one) -> pod.equals(uid)
                        && one.alias().equals(use.alias())
                        && one.uid().equals(use.uid()));
            });
        }
    }

    private void alone(ClaimPreparationRecord use, Step step) throws ResourceClaimException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        for (CompletableFuture<Void> other; (other = busy.putIfAbsent(use.uid(), done)) != null; ) {
            other.join();
        }
        try {
            step.run();
        } catch (IOException e) {
            throw new ResourceClaimException("failed to checkpoint the use of ResourceClaim " + use.name() + ": " + e);
        } finally {
            busy.remove(use.uid());
            done.complete(null);
        }
    }
}
