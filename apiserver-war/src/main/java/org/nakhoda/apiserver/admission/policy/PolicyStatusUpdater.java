package org.nakhoda.apiserver.admission.policy;

import java.util.List;
import java.util.concurrent.Executor;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.background.ChangeSignal;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the observed generation and the type checking results into each ValidatingAdmissionPolicy's status. One pass over all policies
 * follows each change of one.
 */
public final class PolicyStatusUpdater implements AutoCloseable {
    private static final GroupResource POLICIES =
            new GroupResource("admissionregistration.k8s.io", "validatingadmissionpolicies");

    private final ClusterStore store;
    private final PolicyTypeChecker check;
    private final LoopbackClient api;
    private final BackgroundLoop loop;
    private final ChangeSignal changes;

    public PolicyStatusUpdater(ClusterStore store, Catalogue catalogue, LoopbackClient api, Executor executor) {
        this.store = store;
        this.check = new PolicyTypeChecker(catalogue);
        this.api = api;
        this.loop = new BackgroundLoop("admission policy status update", executor, this::run);
        this.changes = new ChangeSignal(store, List.of(POLICIES), loop::wake);
    }

    /** Brings all statuses up to date, and keeps them so. */
    public void start() {
        loop.wake();
    }

    private void run() {
        changes.arm();
        if (store.epoch().isPresent()) {
            store.list(POLICIES, "").objects().forEach(this::bring);
        }
    }

    private void bring(StoredObject stored) {
        ObjectNode policy = (ObjectNode) Json.parse(stored.json());
        JsonNode generation = policy.path("metadata").path("generation");
        ObjectNode status = JsonTreeAccessors.child(policy, "status");
        if (status.path("observedGeneration").asLong(-1) == generation.asLong(0)) {
            return;
        }
        status.set("observedGeneration", generation);
        status.set("typeChecking", check.of(policy.path("spec")));
        api.update(
                List.of(
                        "apis",
                        POLICIES.group(),
                        "v1",
                        POLICIES.resource(),
                        stored.key().name(),
                        "status"),
                policy);
    }

    @Override
    public void close() {
        loop.close();
        changes.close();
    }
}
