package org.nakhoda.api.certificates;

import java.time.Duration;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.HumanDuration;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** A request for a certificate, which one identity approves and another one signs. */
public final class CertificateSigningRequestKind {
    private CertificateSigningRequestKind() {}

    public static ResourceType declare() {
        return ResourceType.of("certificates.k8s.io", "v1", "CertificateSigningRequest")
                .plural("certificatesigningrequests")
                .shortNames("csr")
                .clusterScoped()
                .subresources("approval", "status")
                .schema(BuiltinSchemas.of("io.k8s.api.certificates.v1.CertificateSigningRequest"))
                .strategy(new CertificateSigningRequestStrategy())
                .selectable("spec.signerName", o -> JsonTreeAccessors.text(o, "spec", "signerName"))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.AGE,
                        ColumnFactories.text(
                                "SignerName",
                                "The requested signer",
                                o -> JsonTreeAccessors.text(o, "spec", "signerName")),
                        ColumnFactories.text(
                                "Requestor", "The requesting user", o -> JsonTreeAccessors.text(o, "spec", "username")),
                        ColumnFactories.text(
                                "RequestedDuration",
                                "Requested validity of the certificate",
                                CertificateSigningRequestKind::duration),
                        ColumnFactories.text(
                                "Condition", "Approval and issuance state", CertificateSigningRequestKind::condition))
                .build();
    }

    private static String duration(ObjectNode request) {
        long seconds = JsonTreeAccessors.number(request.path("spec"), "expirationSeconds", 0);
        return seconds == 0 ? ColumnFactories.NONE : HumanDuration.of(Duration.ofSeconds(seconds));
    }

    private static String condition(ObjectNode request) {
        boolean approved = CertificateConditions.has(request, "Approved");
        boolean denied = CertificateConditions.has(request, "Denied");
        String text = denied ? "Denied" : approved ? "Approved" : "Pending";
        if (CertificateConditions.has(request, "Failed")) {
            text += ",Failed";
        }
        return JsonTreeAccessors.text(request, "status", "certificate").isEmpty() ? text : text + ",Issued";
    }
}
