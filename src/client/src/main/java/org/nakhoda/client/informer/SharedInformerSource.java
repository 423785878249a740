package org.nakhoda.client.informer;

import java.util.Optional;
import org.nakhoda.client.ClusterConnection;

/** A {@link ClusterConnection} inside a master, where the scheduler and the controllers share informers that outlive both. */
public interface SharedInformerSource {
    Informers sharedInformers();

    /** Empty for a component in a process of its own. */
    static Optional<Informers> of(ClusterConnection connection) {
        return connection instanceof SharedInformerSource source
                ? Optional.of(source.sharedInformers())
                : Optional.empty();
    }
}
