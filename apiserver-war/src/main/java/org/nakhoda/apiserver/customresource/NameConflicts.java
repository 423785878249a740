package org.nakhoda.apiserver.customresource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.nakhoda.api.apiextensions.CustomResourceDefinitionKind;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.bootstrap.SelfClient;
import org.nakhoda.apiserver.upkeep.ChangeSignal;
import org.nakhoda.apiserver.upkeep.Loop;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/**
 * Has the names of definitions judged again whenever another definition changed or went, as their conflicts may have gone with
 * it. Names are judged on every write (see {@link org.nakhoda.apiserver.admission.CustomResourceNames}), so each definition in
 * conflict is written as it is, which changes nothing while the conflict lasts.
 */
public final class NameConflicts implements AutoCloseable {
    private static final List<String> PATH = List.of("apis", "apiextensions.k8s.io", "v1", "customresourcedefinitions");

    private final ClusterStore store;
    private final LiveCatalogue catalogue;
    private final SelfClient api;
    private final Loop loop;
    private final ChangeSignal signal;

    public NameConflicts(ClusterStore store, LiveCatalogue catalogue, SelfClient api, Executor executor) {
        this.store = store;
        this.catalogue = catalogue;
        this.api = api;
        this.loop = new Loop("judging the names of definitions again", executor, this::look);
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
