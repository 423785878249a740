package org.nakhoda.client.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;

/**
 * Reads a cache of one kind. What it returns is shared: nobody may change it (builders copy). It may lag behind the
 * cluster, never by its own choice.
 */
public interface Lister<T extends HasMetadata> {
    Optional<T> get(ObjectName name);

    /** Decodes all objects at once. Use {@link #stream} for kinds that tenants can create. */
    List<T> all();

    /** Decodes one object at a time. */
    default Stream<T> stream() {
        return all().stream();
    }

    /** How many there are, without reading any. */
    default int size() {
        return all().size();
    }

    List<T> inNamespace(String namespace);

    /** The objects of a namespace whose controller (the owner reference marked so) has this uid. */
    List<T> controlledBy(String namespace, String ownerUid);

    /** The objects that an owner controls. Objects of other namespaces that name it as their owner do not count. */
    default List<T> controlledBy(HasMetadata owner) {
        return controlledBy(
                ObjectName.of(owner).namespace(), owner.getMetadata().getUid());
    }

    /** The objects of a namespace that have no controller. */
    List<T> orphansIn(String namespace);

    /** The objects for which an index that was set up on the informer gave this value. */
    List<T> indexed(String index, String value);
}
