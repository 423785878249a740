package org.nakhoda.node.runtime;

import io.fabric8.kubernetes.api.model.NodeFeatures;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandlerBuilder;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.RuntimeHandler;
import org.nakhoda.node.cri.v1.StatusResponse;
import org.nakhoda.node.resourcemanager.NodeResourceManager;

/** The runtime's handlers. It is asked each time, for it may be replaced while the agent runs. */
public final class RuntimeHandlers implements NodeResourceManager {
    private final CriClient cri;
    private final Function<String, Optional<String>> ofClasses;
    private volatile StatusResponse lastHeard = StatusResponse.getDefaultInstance();

    /** @param ofClasses the handlers of RuntimeClasses, by their names */
    public RuntimeHandlers(CriClient cri, Function<String, Optional<String>> ofClasses) {
        this.cri = cri;
        this.ofClasses = ofClasses;
    }

    /**
     * @return "" for the default one; empty if the pod's RuntimeClass is not there
     * @throws KubernetesClientException if the API server cannot be asked for it
     */
    public Optional<String> of(Pod pod) {
        String runtimeClass = pod.getSpec().getRuntimeClassName();
        return runtimeClass == null || runtimeClass.isEmpty() ? Optional.of("") : ofClasses.apply(runtimeClass);
    }

    /** Empty while it is not known which handler is the pod's. */
    public Optional<RuntimeHandlerCapabilities> abilities(Pod pod) {
        try {
            return of(pod).map(this::abilities);
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    public RuntimeHandlerCapabilities abilities(String handler) {
        return RuntimeHandlerCapabilities.of(cri.version(), cri.status(false), handler);
    }

    @Override
    public void report(NodeStatus status) {
        try {
            lastHeard = cri.status(false);
        } catch (CriException e) {
            // the node's conditions say so
        }
        StatusResponse heard = lastHeard;
        status.setRuntimeHandlers(heard.getRuntimeHandlersList().stream()
                .sorted(Comparator.comparing(RuntimeHandler::getName))
                .map(RuntimeHandlers::shown)
                .toList());
        status.setFeatures(new NodeFeatures(heard.getFeatures().getSupplementalGroupsPolicy()));
    }

    private static NodeRuntimeHandler shown(RuntimeHandler handler) {
        return new NodeRuntimeHandlerBuilder()
                .withName(handler.getName())
                .withNewFeatures()
                .withRecursiveReadOnlyMounts(handler.getFeatures().getRecursiveReadOnlyMounts())
                .withUserNamespaces(handler.getFeatures().getUserNamespaces())
                .endFeatures()
                .build();
    }
}
