package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.registry.Registry;

/** The collections of one group version, in a namespace or across the cluster. */
public class CollectionsResource {
    private final CollectionResource collection;

    CollectionsResource(Registry registry) {
        this.collection = new CollectionResource(registry);
    }

    /** {@code status} and {@code finalize} are subresources of the Namespace itself. */
    @Path("namespaces/{namespace}/{resource: (?!(?:status|finalize)(?:/|$))[^/]+}")
    public CollectionResource inNamespace() {
        return collection;
    }

    @Path("{resource}")
    public CollectionResource inCluster() {
        return collection;
    }
}
