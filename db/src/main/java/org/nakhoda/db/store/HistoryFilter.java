package org.nakhoda.db.store;

import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;

/** Which writes of the history are asked for. */
public sealed interface HistoryFilter {
    /** All writes of one object, routine ones too. */
    record Of(ResourceKey key) implements HistoryFilter {}

    /** The deletions of the objects that had this key. */
    record Deletions(ResourceKey key) implements HistoryFilter {}

    /** What is no routine, of these objects and of the children of these parents. */
    record Family(Set<ResourceKey> keys, Set<Long> parents) implements HistoryFilter {}

    /**
     * What is no routine in a part of the cluster.
     *
     * @param namespace empty for everywhere
     * @param resources empty for all
     */
    record Within(String namespace, Set<GroupResource> resources) implements HistoryFilter {}
}
