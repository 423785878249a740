package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.stream.Stream;

/** Which containers of a pod are there when. */
public final class PodContainers {
    private PodContainers() {}

    /** An init container that goes on running beside the main containers. */
    public static boolean isSidecar(Container initContainer) {
        return "Always".equals(initContainer.getRestartPolicy());
    }

    /** Those that run all the time: the main ones and the sidecars. */
    public static Stream<Container> lasting(PodSpec spec) {
        return Stream.concat(spec.getContainers().stream(), init(spec).filter(PodContainers::isSidecar));
    }

    static Stream<Container> init(PodSpec spec) {
        List<Container> containers = spec.getInitContainers();
        return containers == null ? Stream.empty() : containers.stream();
    }
}
