package org.nakhoda.api.certificates;

import java.util.function.Function;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** A node's request for a certificate that identifies one of its pods. */
public final class PodCertificateRequestKind {
    public static final GroupResource RESOURCE = new GroupResource("certificates.k8s.io", "podcertificaterequests");

    private PodCertificateRequestKind() {}

    public static ResourceType declare() {
        return ResourceType.of(RESOURCE.group(), "v1", "PodCertificateRequest")
                .plural(RESOURCE.resource())
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.certificates.v1.PodCertificateRequest"))
                .strategy(new PodCertificateRequestStrategy())
                .selectable("spec.signerName", spec("signerName"))
                .selectable("spec.podName", spec("podName"))
                .selectable("spec.nodeName", spec("nodeName"))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("PodName", "The pod that gets the certificate", spec("podName")),
                        ColumnFactories.text(
                                "ServiceAccountName", "The pod's service account", spec("serviceAccountName")),
                        ColumnFactories.text("NodeName", "The pod's node", spec("nodeName")),
                        ColumnFactories.text("SignerName", "The requested signer", spec("signerName")),
                        ColumnFactories.text(
                                "State", "Pending, Issued, Denied or Failed", PodCertificateRequestKind::state),
                        ColumnFactories.wide(
                                "UnverifiedUserAnnotations",
                                "What the pod's author tells the signer",
                                o -> ColumnFactories.labels(o.path("spec").path("unverifiedUserAnnotations"))))
                .build();
    }

    private static Function<ObjectNode, String> spec(String field) {
        return request -> JsonTreeAccessors.text(request, "spec", field);
    }

    /** Validation allows only one condition. */
    private static String state(ObjectNode request) {
        return request.path("status").path("conditions").path(0).path("type").asString("Pending");
    }
}
