package org.nakhoda.api.certificates;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** A set of CA certificates that pods can mount. */
public final class ClusterTrustBundleKind {
    public static final GroupResource RESOURCE = new GroupResource("certificates.k8s.io", "clustertrustbundles");

    private ClusterTrustBundleKind() {}

    public static ResourceType declare() {
        return ResourceType.of(RESOURCE.group(), "v1", "ClusterTrustBundle")
                .plural(RESOURCE.resource())
                .clusterScoped()
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.certificates.v1.ClusterTrustBundle"))
                .strategy(new ClusterTrustBundleStrategy())
                .selectable("spec.signerName", ClusterTrustBundleKind::signer)
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "SignerName",
                                "The signer that the bundle belongs to",
                                o -> ColumnFactories.orNone(signer(o))))
                .build();
    }

    static String signer(ObjectNode bundle) {
        return JsonTreeAccessors.text(bundle, "spec", "signerName");
    }
}
