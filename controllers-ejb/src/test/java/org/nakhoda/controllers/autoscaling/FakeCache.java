package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;

/** A cache that a test fills by hand. */
public record FakeCache<T extends HasMetadata>(List<T> all) implements Lister<T> {
    @Override
    public Optional<T> get(ObjectName name) {
        return all.stream().filter(object -> ObjectName.of(object).equals(name)).findFirst();
    }

    @Override
    public List<T> inNamespace(String namespace) {
        return all.stream()
                .filter(object -> namespace.equals(object.getMetadata().getNamespace()))
                .toList();
    }

    @Override
    public List<T> controlledBy(String namespace, String ownerUid) {
        return all.stream()
                .filter(object -> OwnerReferences.controllerOf(object)
                        .filter(owner -> ownerUid.equals(owner.getUid()))
                        .isPresent())
                .toList();
    }

    @Override
    public List<T> orphansIn(String namespace) {
        return inNamespace(namespace).stream()
                .filter(object -> OwnerReferences.controllerOf(object).isEmpty())
                .toList();
    }

    @Override
    public List<T> indexed(String index, String value) {
        throw new UnsupportedOperationException();
    }
}
