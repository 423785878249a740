package org.nakhoda.apiserver.admission.certificate;

import java.util.stream.Stream;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.certificates.ClusterTrustBundleKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.ValueValidation;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.security.authz.Authorizer;

/** Writing a ClusterTrustBundle that belongs to a signer needs the verb {@code attest} on that signer. */
public final class ClusterTrustBundleAttest implements AdmissionPlugin {
    private final SignerPermissions permissions;

    public ClusterTrustBundleAttest(Authorizer authorizer) {
        this.permissions = new SignerPermissions(authorizer);
    }

    @Override
    public String name() {
        return "ClusterTrustBundleAttest";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.object() != null && request.type().resource().equals(ClusterTrustBundleKind.RESOURCE);
    }

    @Override
    public void validate(AdmissionRequest request) {
        String signer = JsonTreeAccessors.text(request.object(), "spec", "signerName");
        if (!signer.isEmpty() && changesMeaning(request) && !permissions.allows(request.user(), "attest", signer)) {
            throw ApiException.forbidden(
                    ClusterTrustBundleKind.RESOURCE,
                    JsonTreeAccessors.text(request.object(), "metadata", "name"),
                    "user not permitted to attest for signerName \"" + signer + "\"");
        }
    }

    /** The garbage collector changes owners and finalizers without attesting to anything. */
    private static boolean changesMeaning(AdmissionRequest request) {
        return request.old() == null
                || Stream.of("/spec", "/metadata/labels", "/metadata/annotations")
                        .anyMatch(part -> !ValueValidation.same(
                                request.object().at(part), request.old().at(part)));
    }
}
