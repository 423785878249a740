package org.nakhoda.client;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.nakhoda.client.metrics.MetricRegistry;

/**
 * How the scheduler and the controllers reach the cluster. Inside a master its clients talk to
 * the JAX-RS application without sockets; anywhere else it is {@link HttpsControlPlane}. Both pass authentication,
 * authorization, admission and validation like anyone else.
 */
public interface ClusterConnection {
    /**
     * A client that acts as {@code user}: {@code system:kube-scheduler}, {@code system:kube-controller-manager}, or a
     * controller's own service account {@code system:serviceaccount:kube-system:NAME}. The caller closes it.
     */
    KubernetesClient clientFor(String user);

    /**
     * Whether the components of this process are to work now: the API answers and this master leads. Cheap; called
     * every second. Once it is false, nothing that a component still has in flight may succeed: writes are fenced.
     */
    boolean leading();

    /**
     * Where a component registers its metrics. Only a master serves them.
     *
     * @param component {@code kube-scheduler} or {@code kube-controller-manager}
     */
    default MetricRegistry metrics(String component) {
        return new MetricRegistry();
    }

    /**
     * Whether components may look at the cluster now, so that whoever takes over knows it already. At least while it
     * {@link #leading leads}. Cheap.
     */
    default boolean serving() {
        return leading();
    }
}
