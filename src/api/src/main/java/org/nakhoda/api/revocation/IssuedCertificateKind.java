package org.nakhoda.api.revocation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.catalogue.Tree;
import org.nakhoda.api.fieldmanager.Versions.Shape;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.OwnSchema;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.Names;
import tools.jackson.databind.node.ObjectNode;

/** The declaration of {@link IssuedCertificate}. */
public final class IssuedCertificateKind {
    public static final String KIND = "IssuedCertificate";
    public static final GroupResource RESOURCE = new GroupResource(MasterKind.GROUP, "issuedcertificates");
    public static final String PATH = "/apis/" + MasterKind.GROUP + "/v1/" + RESOURCE.resource();
    public static final String IN_USE = "spec.inUse";

    private IssuedCertificateKind() {}

    public static ResourceType declare() {
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put("user", OwnSchema.text("The subject's common name."));
        spec.put("groups", OwnSchema.list("The subject's organizations.", OwnSchema.text("A group.")));
        // text, because times are rounded to seconds and this one is compared with a revocation's
        spec.put("issuedAt", OwnSchema.text("When it was signed, in RFC 3339."));
        spec.put("notAfter", OwnSchema.time("When it expires. The object is deleted then."));
        spec.put("requester", OwnSchema.text("The user who created the CertificateSigningRequest, if there was one."));
        spec.put("master", OwnSchema.text("The master in whose pki directory it is or was."));
        spec.put("file", OwnSchema.text("Its base name in that directory."));
        spec.put("inUse", OwnSchema.flag("Whether it is still in that directory."));
        return ResourceType.of(MasterKind.GROUP, "v1", KIND)
                .plural(RESOURCE.resource())
                .clusterScoped()
                .schema(OwnSchema.kind(
                        "org.nakhoda.v1." + KIND,
                        "A client certificate that the cluster issued, named by its serial number. The masters write these objects.",
                        Map.of("spec", OwnSchema.object("The certificate.", spec))))
                .strategy(new Rules())
                .columns(
                        Columns.NAME,
                        Columns.text("User", "The subject's common name", o -> Tree.text(o, "spec", "user")),
                        Columns.text("Expires", "When it expires", o -> Tree.text(o, "spec", "notAfter")),
                        Columns.text(
                                "Master",
                                "The master that has or had it",
                                o -> Columns.orNone(Tree.text(o, "spec", "master"))),
                        Columns.AGE)
                .selectable("spec.user", o -> Tree.text(o, "spec", "user"))
                .selectable(IN_USE, o -> Boolean.toString(Tree.flag(o.path("spec"), "inUse")))
                .build();
    }

    private static final class Rules extends ObjectStrategy {
        Rules() {
            super(Scope.CLUSTER, Shape.PLAIN, Names::subdomain);
        }

        @Override
        public void validate(ObjectNode object, FieldErrors errors) {
            super.validate(object, errors);
            RevocationKind.validateSerialNumber("metadata.name", Columns.name(object), errors);
            if (Tree.text(object, "spec", "user").isEmpty()) {
                errors.required("spec.user", "");
            }
            for (String field : List.of("issuedAt", "notAfter")) {
                RevocationKind.validateTime(field, Tree.text(object, "spec", field), errors);
            }
        }
    }
}
