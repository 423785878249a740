package org.nakhoda.dist.cluster;

import java.io.IOException;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import tools.jackson.databind.node.ObjectNode;

/** Labels a master's Node as kubeadm does. The launcher does it as the administrator, because a node may not give itself a role. */
final class ControlPlaneLabel {
    private static final String LABEL = "node-role.kubernetes.io/control-plane";

    private ControlPlaneLabel() {}

    /** @return a warning if it failed; a label that is there keeps its value */
    static Optional<String> ensure(LauncherApiClient api, String node) throws InterruptedException {
        String path = "/api/v1/nodes/" + node;
        if (api.get(path)
                .filter(body -> Json.parse(body).at("/metadata/labels").has(LABEL))
                .isPresent()) {
            return Optional.empty();
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putObject("labels").put(LABEL, "");
        String cause;
        try {
            LauncherApiClient.Response response = api.patch(path, patch);
            if (response.ok()) {
                return Optional.empty();
            }
            cause = response.message().orElse("status " + response.code());
        } catch (IOException e) {
            cause = "the API server did not respond";
        }
        return Optional.of(
                "Failed to label the node (" + cause + "). Run: kubectl label node " + node + " " + LABEL + "=");
    }
}
