package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretReference;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.NodeExpandVolumeRequest;
import org.nakhoda.node.csi.grpc.NodePublishVolumeRequest;
import org.nakhoda.node.csi.grpc.NodeStageVolumeRequest;
import org.nakhoda.node.objects.ApiReferencedObjects;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.volume.VolumeException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the CSI calls for one {@link CsiVolumeRequest}, with the secrets and tokens that the driver is entitled to. Never to be logged.
 *
 * @param driver what its CSIDriver says, if there is one
 */
record CsiRequestFactory(
        CsiVolumeRequest order, Optional<CSIDriverSpec> driver, Set<Ability> abilities, ApiReferencedObjects objects) {
    private static final String KEY = "csi.storage.k8s.io/";
    private static final long TOKEN_SECONDS = 3600;

    /** @param attachment what the attacher has said of the volume */
    NodeStageVolumeRequest stage(VolumePublication publication, Map<String, String> attachment) throws VolumeException {
        return NodeStageVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .putAllPublishContext(attachment)
                .setStagingTargetPath(publication.staging())
                .setVolumeCapability(order.capability(abilities))
                .putAllSecrets(secret("nodeStageSecretRef", order.source().getNodeStageSecretRef()))
                .putAllVolumeContext(order.attributes())
                .build();
    }

    NodePublishVolumeRequest publish(VolumePublication publication, Map<String, String> attachment)
            throws VolumeException {
        NodePublishVolumeRequest.Builder request = NodePublishVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .putAllPublishContext(attachment)
                .setStagingTargetPath(publication.staging())
                .setTargetPath(publication.subject().target())
                .setVolumeCapability(order.capability(abilities))
                .setReadonly(publication.subject().readOnly())
                .putAllSecrets(secret("nodePublishSecretRef", order.source().getNodePublishSecretRef()))
                .putAllVolumeContext(order.attributes());
        if (says(CSIDriverSpec::getPodInfoOnMount)) {
            ObjectMeta pod = order.pod().getMetadata();
            request.putVolumeContext(KEY + "pod.name", pod.getName())
                    .putVolumeContext(KEY + "pod.namespace", pod.getNamespace())
                    .putVolumeContext(KEY + "pod.uid", pod.getUid())
                    .putVolumeContext(KEY + "serviceAccount.name", account())
                    .putVolumeContext(KEY + "ephemeral", Boolean.toString(order.isInline()));
        }
        ObjectNode tokens = tokens();
        if (!tokens.isEmpty() && says(CSIDriverSpec::getServiceAccountTokenInSecrets)) {
            request.putSecrets(KEY + "serviceAccount.tokens", tokens.toString());
        } else if (!tokens.isEmpty()) {
            request.putVolumeContext(KEY + "serviceAccount.tokens", tokens.toString());
        }
        return request.build();
    }

    NodeExpandVolumeRequest expand(VolumePublication publication, long bytes) throws VolumeException {
        return NodeExpandVolumeRequest.newBuilder()
                .setVolumeId(publication.id().handle())
                .setVolumePath(publication.subject().target())
                .setStagingTargetPath(publication.staging())
                .setCapacityRange(
                        NodeExpandVolumeRequest.CapacityRange.newBuilder().setRequiredBytes(bytes))
                .setVolumeCapability(order.capability(abilities))
                .putAllSecrets(secret("nodeExpandSecretRef", order.source().getNodeExpandSecretRef()))
                .build();
    }

    boolean says(Function<CSIDriverSpec, Boolean> flag) {
        return driver.map(flag).orElse(false);
    }

    private String account() {
        return Objects.requireNonNullElse(order.pod().getSpec().getServiceAccountName(), "");
    }

    /** By audience. */
    private ObjectNode tokens() {
        ObjectNode tokens = Json.object();
        for (var wanted : driver.map(CSIDriverSpec::getTokenRequests).orElse(List.of())) {
            String audience = Objects.requireNonNullElse(wanted.getAudience(), "");
            ApiReferencedObjects.Token token = objects.datedToken(
                    PodIdentity.of(order.pod()),
                    account(),
                    audience,
                    Objects.requireNonNullElse(wanted.getExpirationSeconds(), TOKEN_SECONDS));
            tokens.putObject(audience)
                    .put("token", token.text())
                    .put("expirationTimestamp", Timestamps.time(token.expires()));
        }
        return tokens;
    }

    private Map<String, String> secret(String field, SecretReference reference) throws VolumeException {
        Map<String, String> values = new HashMap<>();
        if (reference != null) {
            Secret secret = objects.secret(reference.getNamespace(), reference.getName())
                    .orElseThrow(() -> new VolumeException("secret \"" + reference.getNamespace() + "/"
                            + reference.getName() + "\" of " + field + " not found"));
            Objects.requireNonNullElse(secret.getData(), Map.<String, String>of())
                    .forEach((key, value) ->
                            values.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        }
        return values;
    }
}
