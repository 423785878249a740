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
import org.nakhoda.node.equipment.Ledger;

/**
 * Has drivers prepare a claim for the first pod that uses it, and undo that after the last. Calls wait for drivers, and those about the
 * same claim for each other.
 */
public final class Preparations {
    private final Ledger<ClaimUse> uses;
    private final Drivers drivers;
    private final ClaimApi api;
    private final String boot;
    private final Map<String, CompletableFuture<Void>> busy = new ConcurrentHashMap<>();

    private interface Step {
        void run() throws ClaimException, IOException;
    }

    public Preparations(Drivers drivers, ClaimApi api, Path file, String boot) throws IOException {
        this.uses = new Ledger<>(file, ClaimUse.class);
        this.drivers = drivers;
        this.api = api;
        this.boot = boot;
    }

    List<ClaimUse> of(String uid) {
        return uses.of(uid);
    }

    Set<String> pods() {
        return uses.byHolder().keySet();
    }

    boolean areDone(Pod pod) {
        try {
            return missing(pod).isEmpty();
        } catch (ClaimException notNamedYet) {
            return false;
        }
    }

    private List<PodClaims.Named> missing(Pod pod) throws ClaimException {
        return PodClaims.of(pod).stream()
                .filter(named -> of(pod.getMetadata().getUid()).stream()
                        .noneMatch(use -> use.alias().equals(named.alias())
                                && use.preparedIn().equals(boot)))
                .toList();
    }

    void prepare(Pod pod) throws ClaimException {
        String uid = pod.getMetadata().getUid();
        for (PodClaims.Named named : missing(pod)) {
            ClaimUse use;
            try {
                use = PodClaims.use(pod, named, api.claim(pod.getMetadata().getNamespace(), named.name()));
            } catch (KubernetesClientException e) {
                throw new ClaimException("ResourceClaim " + named.name() + " cannot be read: " + e.getMessage());
            }
            alone(use, () -> prepare(uid, use));
        }
    }

    private void prepare(String uid, ClaimUse use) throws ClaimException, IOException {
        Optional<ClaimUse> shared = uses.all()
                .filter(other ->
                        other.uid().equals(use.uid()) && other.preparedIn().equals(boot))
                .findFirst();
        if (shared.isPresent()) {
            note(uid, use.with(shared.get().devices(), boot));
            return;
        }
        // a pod whose driver was never there must be free to go without it
        List<DriverLink> links = new ArrayList<>();
        for (String driver : use.drivers()) {
            links.add(drivers.link(driver));
        }
        note(uid, use);
        List<ClaimUse.Prepared> devices = new ArrayList<>();
        for (DriverLink link : links) {
            devices.addAll(link.prepare(use));
        }
        note(uid, use.with(devices, boot));
    }

    private void note(String uid, ClaimUse use) throws IOException {
        if (!of(uid).contains(use)) {
            uses.put(
                    uid,
                    use,
                    old -> old.alias().equals(use.alias()) && old.uid().equals(use.uid()));
        }
    }

    void unprepare(String uid) throws ClaimException {
        for (ClaimUse use : of(uid)) {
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

    private void alone(ClaimUse use, Step step) throws ClaimException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        for (CompletableFuture<Void> other; (other = busy.putIfAbsent(use.uid(), done)) != null; ) {
            other.join();
        }
        try {
            step.run();
        } catch (IOException e) {
            throw new ClaimException("the use of ResourceClaim " + use.name() + " cannot be written down: " + e);
        } finally {
            busy.remove(use.uid());
            done.complete(null);
        }
    }
}
