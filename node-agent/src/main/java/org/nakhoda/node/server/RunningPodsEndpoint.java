package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import java.util.List;
import java.util.Map;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.Container;
import org.nakhoda.node.cri.v1.ContainerState;
import org.nakhoda.node.cri.v1.PodSandbox;
import org.nakhoda.node.cri.v1.PodSandboxState;

/** {@code GET /runningpods}: what the container runtime runs, whatever the API says. */
public final class RunningPodsEndpoint {
    private final CriClient cri;

    public RunningPodsEndpoint(CriClient cri) {
        this.cri = cri;
    }

    PodList list() {
        List<Container> containers = cri.listContainers(Map.of());
        PodListBuilder list = new PodListBuilder();
        for (PodSandbox sandbox : cri.listPodSandboxes(Map.of())) {
            if (sandbox.getState() != PodSandboxState.SANDBOX_READY) {
                continue;
            }
            var spec = new PodBuilder()
                    .withNewMetadata()
                    .withName(sandbox.getMetadata().getName())
                    .withNamespace(sandbox.getMetadata().getNamespace())
                    .withUid(sandbox.getMetadata().getUid())
                    .endMetadata()
                    .withNewSpec();
            for (Container container : containers) {
                if (container.getPodSandboxId().equals(sandbox.getId())
                        && container.getState() == ContainerState.CONTAINER_RUNNING) {
                    spec.addNewContainer()
                            .withName(container.getMetadata().getName())
                            .withImage(container.getImage().getImage())
                            .endContainer();
                }
            }
            list.addToItems(spec.endSpec().build());
        }
        return list.build();
    }
}
