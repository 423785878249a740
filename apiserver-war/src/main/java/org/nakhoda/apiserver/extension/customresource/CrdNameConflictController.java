package org.nakhoda.apiserver.extension.customresource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.nakhoda.api.apiextensions.CustomResourceDefinitionKind;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.background.ChangeSignal;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the names of CRDs again whenever another CRD changes or is deleted, which may resolve a conflict. Names are judged on every write
 * (see {@link org.nakhoda.apiserver.admission.CrdNamingAdmission}), so each definition in conflict is written as it is, which changes
 * nothing while the conflict lasts.
 */
public final class CrdNameConflictController implements AutoCloseable {
    private static final List<String> PATH = List.of("apis", "apiextensions.k8s.io", "v1", "customresourcedefinitions");

    private final ClusterStore store;
    private final LiveCatalogue catalogue;
    private final LoopbackClient api;
    private final BackgroundLoop loop;
    private final ChangeSignal signal;

    public CrdNameConflictController(
            ClusterStore store, LiveCatalogue catalogue, LoopbackClient api, Executor executor) {
        this.store = store;
        this.catalogue = catalogue;
        this.api = api;
        this.loop = new BackgroundLoop("CRD name conflict check", executor, this::look);
        this.signal = new ChangeSignal(store, List.of(CustomResourceDefinitionKind.RESOURCE), loop::wake);
    }

    /** Looks now, and after every change of a definition. Can be called again. */
    public void start() {
        loop.wake();
    }

    private void look() {
        signal.arm();
        if (store.epoch().isPresent()) {
            catalogue.withConflicts().forEach(this::write);
        }
    }

    private void write(ResourceKey definition) {
        store.get(definition).ifPresent(stored -> {
            List<String> path = new ArrayList<>(PATH);
            path.add(definition.name());
            api.update(path, (ObjectNode) Json.parse(stored.json()));
        });
    }

    @Override
    public void close() {
        loop.close();
        signal.close();
    }
}
