package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.node.ObjectNode;

/** Binds by the pod's {@code binding} subresource, which refuses a pod that is bound or replaced meanwhile. */
public final class DefaultBinder implements BindingPlugin {
    private final UntypedObjectClient objects;

    public DefaultBinder(KubernetesClient client) {
        this.objects = new UntypedObjectClient(client);
    }

    @Override
    public boolean bind(PodInfo pod, String node) {
        ObjectNode binding = Json.object().put("apiVersion", "v1").put("kind", "Binding");
        binding.putObject("metadata")
                .put("namespace", pod.namespace())
                .put("name", pod.name())
                .put("uid", pod.uid());
        binding.putObject("target").put("kind", "Node").put("name", node);
        if (objects.create(path(pod) + "/binding", binding).isEmpty()) {
            throw new KubernetesClientException("the pod was deleted", HttpURLConnection.HTTP_NOT_FOUND, null);
        }
        return true;
    }

    static String path(PodInfo pod) {
        return ObjectPath.of("v1", "pods", pod.namespace(), pod.name());
    }
}
