package org.nakhoda.node.objects;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.runtime.PodIdentity;

/**
 * Reads the objects that pods refer to. Answers may be a second old, and ConfigMaps and Secrets as old as the Node's TTL annotation allows. Every method throws
 * {@link io.fabric8.kubernetes.client.KubernetesClientException} if the API server cannot be asked.
 */
public interface ReferencedObjects {
    Optional<ConfigMap> configMap(String namespace, String name);

    Optional<Secret> secret(String namespace, String name);

    Optional<PersistentVolumeClaim> claim(String namespace, String name);

    Optional<PersistentVolume> volume(String name);

    Optional<ClusterTrustBundle> trustBundle(String name);

    List<ClusterTrustBundle> trustBundles(String signer);

    /** The Services that pods of a namespace get variables for: the namespace's own and the API server's. */
    Collection<Service> services(String namespace);

    /** What this node can give to pods. */
    Map<String, Quantity> allocatable();

    /** A token of a service account, bound to the pod; the same one until it is time for another. */
    String token(PodIdentity pod, String serviceAccount, String audience, long expirationSeconds);

    /** Drops what was remembered for a pod that is gone. */
    void forget(String podUid);
}
