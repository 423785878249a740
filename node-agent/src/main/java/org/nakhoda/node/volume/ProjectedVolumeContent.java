package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.nakhoda.node.budget.PodWorkerHeapBudget;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.spec.DownwardApi;
import org.nakhoda.node.spec.PodSpecs;

/** Volumes whose files come from the cluster: configMap, secret, downwardAPI and projected. */
final class ProjectedVolumeContent {
    private static final int DEFAULT_MODE = 0644;
    private static final int PRIVATE_MODE = 0600;
    private static final long DEFAULT_TOKEN_SECONDS = 3600;

    private final ReferencedObjects objects;
    private final PodCertificates certificates;
    private final PodWorkerHeapBudget.Lease lease;

    /** @param lease for one volume, until it is written */
    ProjectedVolumeContent(ReferencedObjects objects, PodCertificates certificates, PodWorkerHeapBudget.Lease lease) {
        this.certificates = certificates;
        this.lease = lease;
        this.objects = objects;
    }

    VolumePayload of(Pod pod, ConfigMapVolumeSource source) throws VolumeException {
        VolumePayload payload = new VolumePayload(lease);
        addConfigMap(
                payload, pod, source.getName(), source.getItems(), source.getOptional(), mode(source.getDefaultMode()));
        return payload;
    }

    VolumePayload of(Pod pod, SecretVolumeSource source) throws VolumeException {
        VolumePayload payload = new VolumePayload(lease);
        addSecret(
                payload,
                pod,
                source.getSecretName(),
                source.getItems(),
                source.getOptional(),
                mode(source.getDefaultMode()));
        return payload;
    }

    VolumePayload of(Pod pod, DownwardApi.Placement placement, List<DownwardAPIVolumeFile> items, Integer defaultMode)
            throws VolumeException {
        VolumePayload payload = new VolumePayload(lease);
        addDownward(payload, pod, placement, items, mode(defaultMode));
        return payload;
    }

    VolumePayload of(Pod pod, DownwardApi.Placement placement, String volume, ProjectedVolumeSource source)
            throws VolumeException {
        VolumePayload payload = new VolumePayload(lease);
        int mode = mode(source.getDefaultMode());
        boolean issued = true;
        for (int i = 0; i < source.getSources().size(); i++) {
            VolumeProjection part = source.getSources().get(i);
            ConfigMapProjection configMap = part.getConfigMap();
            SecretProjection secret = part.getSecret();
            if (configMap != null) {
                addConfigMap(payload, pod, configMap.getName(), configMap.getItems(), configMap.getOptional(), mode);
            } else if (secret != null) {
                addSecret(payload, pod, secret.getName(), secret.getItems(), secret.getOptional(), mode);
            } else if (part.getDownwardAPI() != null) {
                addDownward(payload, pod, placement, part.getDownwardAPI().getItems(), mode);
            } else if (part.getServiceAccountToken() != null) {
                addToken(payload, pod, part.getServiceAccountToken(), mode);
            } else if (part.getClusterTrustBundle() != null) {
                addCredential(
                        payload,
                        pod,
                        part.getClusterTrustBundle().getPath(),
                        TrustBundleContent.of(part.getClusterTrustBundle(), objects),
                        mode);
            } else if (part.getPodCertificate() != null) {
                issued &= addCertificate(payload, pod, volume + "/" + i, part.getPodCertificate(), mode);
            }
        }
        if (!issued) {
            throw VolumeException.pending(
                    "the signer has not issued the certificate yet; see kubectl get podcertificaterequests");
        }
        return payload;
    }

    private void addConfigMap(
            VolumePayload payload, Pod pod, String name, List<KeyToPath> items, Boolean optional, int mode)
            throws VolumeException {
        Optional<ConfigMap> found = objects.configMap(pod.getMetadata().getNamespace(), name);
        if (found.isEmpty() && !Boolean.TRUE.equals(optional)) {
            throw new VolumeException("configmap \"" + name + "\" not found");
        }
        Map<String, byte[]> data = new TreeMap<>();
        found.map(ConfigMap::getData)
                .ifPresent(texts -> texts.forEach((key, text) -> data.put(key, text.getBytes(StandardCharsets.UTF_8))));
        found.map(ConfigMap::getBinaryData)
                .ifPresent(binary -> binary.forEach(
                        (key, base64) -> data.put(key, Base64.getDecoder().decode(base64))));
        addKeys(payload, "configmap \"" + name + "\"", data, items, Boolean.TRUE.equals(optional), mode);
    }

    private void addSecret(
            VolumePayload payload, Pod pod, String name, List<KeyToPath> items, Boolean optional, int mode)
            throws VolumeException {
        Optional<Secret> found = objects.secret(pod.getMetadata().getNamespace(), name);
        if (found.isEmpty() && !Boolean.TRUE.equals(optional)) {
            throw new VolumeException("secret \"" + name + "\" not found");
        }
        Map<String, byte[]> data = new TreeMap<>();
        found.map(Secret::getData)
                .ifPresent(values -> values.forEach(
                        (key, base64) -> data.put(key, Base64.getDecoder().decode(base64))));
        addKeys(payload, "secret \"" + name + "\"", data, items, Boolean.TRUE.equals(optional), mode);
    }

    private static void addKeys(
            VolumePayload payload,
            String what,
            Map<String, byte[]> data,
            List<KeyToPath> items,
            boolean optional,
            int mode)
            throws VolumeException {
        if (items == null || items.isEmpty()) {
            for (Map.Entry<String, byte[]> entry : data.entrySet()) {
                payload.add(entry.getKey(), new VolumePayload.Content(entry.getValue(), mode, null));
            }
            return;
        }
        for (KeyToPath item : items) {
            byte[] bytes = data.get(item.getKey());
            if (bytes != null) {
                int own = item.getMode() == null ? mode : item.getMode();
                payload.add(item.getPath(), new VolumePayload.Content(bytes, own, null));
            } else if (!optional) {
                throw new VolumeException(what + " references non-existent key: " + item.getKey());
            }
        }
    }

    private void addDownward(
            VolumePayload payload,
            Pod pod,
            DownwardApi.Placement placement,
            List<DownwardAPIVolumeFile> items,
            int defaultMode)
            throws VolumeException {
        for (DownwardAPIVolumeFile item : items) {
            String text;
            try {
                text = item.getFieldRef() != null
                        ? DownwardApi.field(pod, placement, item.getFieldRef().getFieldPath())
                        : DownwardApi.resource(
                                pod, item.getResourceFieldRef(), Optional.empty(), objects.allocatable());
            } catch (IllegalArgumentException e) {
                throw new VolumeException(item.getPath() + ": " + e.getMessage(), e);
            }
            int mode = item.getMode() == null ? defaultMode : item.getMode();
            payload.add(item.getPath(), new VolumePayload.Content(text.getBytes(StandardCharsets.UTF_8), mode, null));
        }
    }

    private void addToken(VolumePayload payload, Pod pod, ServiceAccountTokenProjection token, int mode)
            throws VolumeException {
        String account = pod.getSpec().getServiceAccountName();
        String text = objects.token(
                PodIdentity.of(pod),
                account == null || account.isEmpty() ? "default" : account,
                token.getAudience() == null ? "" : token.getAudience(),
                token.getExpirationSeconds() == null ? DEFAULT_TOKEN_SECONDS : token.getExpirationSeconds());
        addCredential(payload, pod, token.getPath(), text, mode);
    }

    /** @return false if the certificate has not been issued yet */
    private boolean addCertificate(VolumePayload payload, Pod pod, String id, PodCertificateProjection source, int mode)
            throws VolumeException {
        PodCertificates.Credential credential =
                certificates.get(pod, id, source).orElse(null);
        if (credential != null) {
            addCredential(payload, pod, source.getCredentialBundlePath(), credential.key() + credential.chain(), mode);
            addCredential(payload, pod, source.getKeyPath(), credential.key(), mode);
            addCredential(payload, pod, source.getCertificateChainPath(), credential.chain(), mode);
        }
        return credential != null;
    }

    /**
     * A file that is private to the pod's user or {@code fsGroup}, if it has either.
     *
     * @param path null if the file is not wanted
     */
    private static void addCredential(VolumePayload payload, Pod pod, String path, String text, int mode)
            throws VolumeException {
        if (path != null) {
            Optional<Long> user = onlyUser(pod);
            boolean restricted = user.isPresent() || PodSpecs.fsGroup(pod).isPresent();
            payload.add(
                    path,
                    new VolumePayload.Content(
                            text.getBytes(StandardCharsets.UTF_8),
                            restricted ? PRIVATE_MODE : mode,
                            user.orElse(null)));
        }
    }

    /** The user that all containers of the pod run as, if the specification says so. */
    private static Optional<Long> onlyUser(Pod pod) {
        Long shared = pod.getSpec().getSecurityContext() == null
                ? null
                : pod.getSpec().getSecurityContext().getRunAsUser();
        List<Long> users = PodSpecs.allContainers(pod).stream()
                .map(c ->
                        c.getSecurityContext() != null && c.getSecurityContext().getRunAsUser() != null
                                ? c.getSecurityContext().getRunAsUser()
                                : shared)
                .distinct()
                .toList();
        return users.size() == 1 && users.stream().allMatch(Objects::nonNull)
                ? Optional.of(users.get(0))
                : Optional.empty();
    }

    private static int mode(Integer given) {
        return given == null ? DEFAULT_MODE : given;
    }
}
