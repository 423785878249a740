package org.nakhoda.apiserver.admission;

import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Limits a node's PodCertificateRequests to its own pods and to the signers that their volumes name. Signers rely on this: they put the
 * request's pod, service account and node into a certificate without checking them.
 */
final class NodePodCertificateRestriction {
    private static final String OTHER_SIGNER_VERB = "request-serviceaccounts-podcertificate-signer";

    private final ClusterStore store;
    private final Authorizer authorizer;

    NodePodCertificateRestriction(ClusterStore store, Authorizer authorizer) {
        this.store = store;
        this.authorizer = authorizer;
    }

    /** @return null if the request is allowed */
    String refusal(AdmissionRequest request, String node) {
        if (request.operation() != Operation.CREATE || !request.subresource().isEmpty()) {
            return "a node can only create PodCertificateRequests";
        }
        JsonNode spec = request.object().path("spec");
        if (!JsonTreeAccessors.text(spec, "nodeName").equals(node)
                || find("nodes", "", spec, "nodeName", "nodeUID").isEmpty()) {
            return "spec.nodeName and spec.nodeUID must be those of the requesting node \"" + node + "\"";
        }
        JsonNode pod = find("pods", request.namespace(), spec, "podName", "podUID")
                .map(stored -> Json.parse(stored.json()))
                .orElse(MissingNode.getInstance());
        if (!JsonTreeAccessors.text(pod, "spec", "nodeName").equals(node)
                || pod.path("metadata").path("annotations").has(NodePodRestriction.MIRROR)) {
            return "spec.podName and spec.podUID must be those of a pod on node \"" + node
                    + "\" that is not a mirror pod";
        }
        String account = JsonTreeAccessors.text(spec, "serviceAccountName");
        if (!JsonTreeAccessors.text(pod, "spec", "serviceAccountName").equals(account)
                || find("serviceaccounts", request.namespace(), spec, "serviceAccountName", "serviceAccountUID")
                        .isEmpty()) {
            return "spec.serviceAccountName and spec.serviceAccountUID must be those of the pod's service account";
        }
        String signer = JsonTreeAccessors.text(spec, "signerName");
        return mounts(pod, signer) || mayUse(request, signer, account)
                ? null
                : "the pod has no podCertificate volume for signer \"" + signer + "\"";
    }

    private Optional<StoredObject> find(
            String resource, String namespace, JsonNode spec, String nameField, String uidField) {
        return store.get(new ResourceKey(
                        GroupResource.core(resource), namespace, JsonTreeAccessors.text(spec, nameField)))
                .filter(object -> object.uid().equals(JsonTreeAccessors.text(spec, uidField)));
    }

    private static boolean mounts(JsonNode pod, String signer) {
        return pod.path("spec")
                .path("volumes")
                .valueStream()
                .flatMap(volume -> volume.path("projected").path("sources").valueStream())
                .anyMatch(source -> JsonTreeAccessors.text(source, "podCertificate", "signerName")
                        .equals(signer));
    }

    private boolean mayUse(AdmissionRequest request, String signer, String account) {
        return authorizer
                .authorize(new Attributes(
                        request.user(),
                        OTHER_SIGNER_VERB,
                        request.type().group(),
                        request.type().version(),
                        signer.replace('/', ':'),
                        "",
                        request.namespace(),
                        account,
                        true,
                        ""))
                .allowed();
    }
}
