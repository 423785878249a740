package org.nakhoda.node.status;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.spec.PodSpecs;

/** How far a pod has come: which of its containers can have run, and so can be lost. Those after them still wait when it ends. */
final class InitializationProgress {
    private final PodStatusInputs facts;
    private final Function<String, ContainerStatus> before;

    /** @param before a container's status as the API has it; null if it has none */
    InitializationProgress(PodStatusInputs facts, Function<String, ContainerStatus> before) {
        this.facts = facts;
        this.before = before;
    }

    boolean reached(Container container, boolean init) {
        List<Container> first = facts.pod().getSpec().getInitContainers();
        if (first.isEmpty() || facts.pod().getSpec().getContainers().stream().anyMatch(this::hasBegun)) {
            return true;
        }
        if (!init) {
            return isDone(first.get(first.size() - 1));
        }
        int place = first.indexOf(container);
        return place == 0 || first.subList(place, first.size()).stream().anyMatch(this::hasBegun);
    }

    private boolean hasBegun(Container container) {
        ContainerStatus known = before.apply(container.getName());
        return facts.runtime().latest(container.getName()).isPresent()
                || known != null
                        && (known.getState() != null && known.getState().getWaiting() == null
                                || known.getLastState() != null
                                        && known.getLastState().getTerminated() != null);
    }

    private boolean isDone(Container init) {
        boolean sidecar = PodSpecs.isSidecar(init);
        if (facts.runtime()
                .latest(init.getName())
                .filter(latest -> sidecar ? isStarted(latest) : latest.succeeded())
                .isPresent()) {
            return true;
        }
        ContainerStatus known = before.apply(init.getName());
        return !sidecar
                && known != null
                && Stream.of(known.getState(), known.getLastState())
                        .anyMatch(state -> state != null
                                && state.getTerminated() != null
                                && state.getTerminated().getExitCode() == 0);
    }

    private boolean isStarted(RuntimeContainer sidecar) {
        return sidecar.running() && facts.probes().started(sidecar.id());
    }
}
