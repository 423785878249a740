package org.nakhoda.node.policy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.nakhoda.api.networking.NetworkPodKind;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.informer.ProjectingInformer;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pods of other nodes, which selectors of peers find. A node may not read them, but masters show it what the network has
 * to know of them ({@link NetworkPodKind}). There may be a hundred thousand, so that they are followed only on demand.
 *
 * <pre>
 *   resting --follow--> LISTING --all are known--> KNOWN --rest--> resting
 *      |  ^
 *      +--+ follow: NOT_SHOWN, by masters of an earlier release
 * </pre>
 */
final class RemotePods implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemotePods.class);
    private static final String PATH =
            ObjectPath.collection(NetworkPodKind.GROUP + "/" + NetworkPodKind.VERSION, NetworkPodKind.PLURAL, "");

    /** What is known of other nodes' pods. */
    enum State {
        NOT_SHOWN,
        LISTING,
        KNOWN
    }

    private final String node;
    private final KubernetesClient client;
    private final Executor executor;
    private final Runnable changed;
    private final Object informerLock = new Object();

    /** Null while nobody wants to know. */
    @GuardedBy("informerLock")
    private ProjectingInformer<NetworkPod> informer;

    @GuardedBy("informerLock")
    private boolean closed;

    /** Whether it has been said that masters do not show them. */
    private volatile boolean missed;

    /**
     * @param node whose own pods are left out
     * @param changed is told when all are known, and of each change after that; does not block
     */
    RemotePods(String node, KubernetesClient client, Executor executor, Runnable changed) {
        this.node = node;
        this.client = client;
        this.executor = executor;
        this.changed = changed;
    }

    /**
     * Begins to follow them, unless that has begun. May wait for a master's answer.
     *
     * @throws KubernetesClientException if no master answers
     */
    State follow() {
        synchronized (informerLock) {
            if (informer != null) {
                return informer.isSynced() ? State.KNOWN : State.LISTING;
            }
        }
        boolean shown = isShown();
        if (shown == missed) {
            missed = !shown;
            if (shown) {
                LOG.info("Network policy selectors now match pods on all nodes");
            } else {
                LOG.warn("Network policy selectors match only pods on this node, because the masters do not"
                        + " allow it to list other pods; they may run an earlier release");
            }
        }
        if (!shown) {
            return State.NOT_SHOWN;
        }
        synchronized (informerLock) {
            if (informer == null && !closed) {
                informer = new ProjectingInformer<>(client, PATH, executor, reader(), changed);
                informer.start();
            }
        }
        return State.LISTING;
    }

    private boolean isShown() {
        try {
            return new UntypedObjectClient(client).get(PATH + "?limit=1").isPresent();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw e;
        }
    }

    /** Their fields stand where a Pod has them. */
    private Function<byte[], Optional<NetworkPod>> reader() {
        Function<byte[], Pod> pods = ClientSerialization.reader(Pod.class);
        ValueInterner shared = new ValueInterner();
        return json -> NetworkPod.of(pods.apply(json))
                .filter(pod -> !pod.node().equals(node))
                .map(pod -> pod.sharing(shared));
    }

    /** Those that are known; none while nobody follows them. */
    Collection<NetworkPod> all() {
        synchronized (informerLock) {
            return informer == null ? List.of() : informer.all();
        }
    }

    /** Forgets them until somebody follows them again. */
    void rest() {
        synchronized (informerLock) {
            if (informer != null) {
                informer.stop();
                informer = null;
            }
        }
    }

    @Override
    public void close() {
        synchronized (informerLock) {
            closed = true;
            rest();
        }
    }
}
