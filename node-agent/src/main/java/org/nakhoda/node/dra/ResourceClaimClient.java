package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.client.write.SafeReferenceLookup;

/** The API requests that DRA needs on the node. A call that fails throws {@link KubernetesClientException}. */
public interface ResourceClaimClient {
    Optional<ResourceClaim> claim(String namespace, String name);

    /** The drivers that have published slices of this node. */
    Set<String> publishers();

    void removeSlices(String driver);

    static ResourceClaimClient of(KubernetesClient client, String node) {
        return new ResourceClaimClient() {
            @Override
            public Optional<ResourceClaim> claim(String namespace, String name) {
                return SafeReferenceLookup.get(
                        client.resources(ResourceClaim.class).inNamespace(namespace), name);
            }

            @Override
            public Set<String> publishers() {
                return client.resources(ResourceSlice.class).withField("spec.nodeName", node).list().getItems().stream()
                        .map(slice -> slice.getSpec().getDriver())
                        .collect(Collectors.toSet());
            }

            @Override
            public void removeSlices(String driver) {
                client.resources(ResourceSlice.class)
                        .withField("spec.nodeName", node)
                        .withField("spec.driver", driver)
                        .delete();
            }
        };
    }
}
