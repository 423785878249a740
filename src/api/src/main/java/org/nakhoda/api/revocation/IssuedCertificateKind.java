package org.nakhoda.api.revocation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.fieldmanager.KindVersionConversions.Shape;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.NameValidation;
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
        spec.put("user", HandWrittenSchema.text("The subject's common name."));
        spec.put("groups", HandWrittenSchema.list("The subject's organizations.", HandWrittenSchema.text("A group.")));
        // text, because times are rounded to seconds and this one is compared with a revocation's
        spec.put("issuedAt", HandWrittenSchema.text("When it was signed, in RFC 3339."));
        spec.put("notAfter", HandWrittenSchema.time("When it expires. The object is deleted then."));
        spec.put(
                "requester",
                HandWrittenSchema.text("The user who created the CertificateSigningRequest, if there was one."));
        spec.put("master", HandWrittenSchema.text("The master in whose pki directory it is or was."));
        spec.put("file", HandWrittenSchema.text("Its base name in that directory."));
        spec.put("inUse", HandWrittenSchema.flag("Whether it is still in that directory."));
        return ResourceType.of(MasterKind.GROUP, "v1", KIND)
                .plural(RESOURCE.resource())
                .clusterScoped()
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1." + KIND,
                        "A client certificate that the cluster issued, named by its serial number. The masters write these objects.",
                        Map.of("spec", HandWrittenSchema.object("The certificate.", spec))))
                .strategy(new Rules())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "User", "The subject's common name", o -> JsonTreeAccessors.text(o, "spec", "user")),
                        ColumnFactories.text(
                                "Expires", "When it expires", o -> JsonTreeAccessors.text(o, "spec", "notAfter")),
                        ColumnFactories.text(
                                "Master",
                                "The master that has or had it",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "spec", "master"))),
                        ColumnFactories.AGE)
                .selectable("spec.user", o -> JsonTreeAccessors.text(o, "spec", "user"))
                .selectable(IN_USE, o -> Boolean.toString(JsonTreeAccessors.flag(o.path("spec"), "inUse")))
                .build();
    }

    private static final class Rules extends ObjectStrategy {
        Rules() {
            super(Scope.CLUSTER, Shape.PLAIN, NameValidation::subdomain);
        }

        @Override
        public void validate(ObjectNode object, FieldErrors errors) {
            super.validate(object, errors);
            RevocationKind.validateSerialNumber("metadata.name", ColumnFactories.name(object), errors);
            if (JsonTreeAccessors.text(object, "spec", "user").isEmpty()) {
                errors.required("spec.user", "");
            }
            for (String field : List.of("issuedAt", "notAfter")) {
                RevocationKind.validateTime(field, JsonTreeAccessors.text(object, "spec", field), errors);
            }
        }
    }
}
