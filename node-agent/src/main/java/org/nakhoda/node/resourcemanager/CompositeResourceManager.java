package org.nakhoda.node.resourcemanager;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.node.cri.v1.ContainerConfig;

/** Combines several resource managers, in their order. */
public record CompositeResourceManager(List<NodeResourceManager> kinds) implements NodeResourceManager {
    @Override
    public Optional<Rejection> allot(Pod pod) {
        for (NodeResourceManager kind : kinds) {
            Optional<Rejection> refusal = kind.allot(pod);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean prepare(Pod pod) {
        boolean ready = true;
        for (NodeResourceManager kind : kinds) {
            ready &= kind.prepare(pod);
        }
        return ready;
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        for (NodeResourceManager kind : kinds) {
            kind.equip(pod, container, config);
        }
    }

    @Override
    public Set<String> withOwnProcessors(Pod pod) {
        return kinds.stream()
                .flatMap(kind -> kind.withOwnProcessors(pod).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> againstResize(Pod granted, Pod wanted) {
        return kinds.stream()
                .flatMap(kind -> kind.againstResize(granted, wanted).stream())
                .findFirst();
    }

    @Override
    public void report(Pod pod, PodStatus status) {
        kinds.forEach(kind -> kind.report(pod, status));
    }

    @Override
    public void report(NodeStatus status) {
        kinds.forEach(kind -> kind.report(status));
    }

    @Override
    public void release(String uid) throws IOException {
        for (NodeResourceManager kind : kinds) {
            kind.release(uid);
        }
    }

    @Override
    public void keepOnly(Set<String> uids) {
        kinds.forEach(kind -> kind.keepOnly(uids));
    }
}
