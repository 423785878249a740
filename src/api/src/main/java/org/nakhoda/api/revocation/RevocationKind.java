package org.nakhoda.api.revocation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import org.nakhoda.api.x509.Subject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The declaration of {@link Revocation}. */
public final class RevocationKind {
    public static final String KIND = "CertificateRevocation";
    public static final GroupResource RESOURCE = new GroupResource(MasterKind.GROUP, "certificaterevocations");
    public static final String PATH = "/apis/" + MasterKind.GROUP + "/v1/" + RESOURCE.resource();

    private static final int MAX_REASON = 512;

    private RevocationKind() {}

    public static ResourceType declare() {
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put(
                "serialNumber",
                HandWrittenSchema.text(
                        "The certificate's serial number, in lower-case hexadecimal without leading zeros."));
        spec.put("user", HandWrittenSchema.text("The user whose certificates, issued up to revokedAt, are revoked."));
        spec.put("reason", HandWrittenSchema.text("A note for other administrators."));
        spec.put(
                "revokedAt",
                HandWrittenSchema.text("A time in RFC 3339. Defaults to the present, and is never later."));
        spec.put(
                "expiresAt",
                HandWrittenSchema.time(
                        "When the object is deleted. Defaults to a time when its certificates have expired."));
        return ResourceType.of(MasterKind.GROUP, "v1", KIND)
                .plural(RESOURCE.resource())
                .clusterScoped()
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1." + KIND,
                        "Makes masters and node agents reject client certificates. Deleting it makes them valid again.",
                        Map.of(
                                "spec",
                                HandWrittenSchema.object(
                                        "What is revoked: exactly one of serialNumber and user.", spec))))
                .strategy(new Rules())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "User",
                                "Whose certificates are revoked",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "spec", "user"))),
                        ColumnFactories.text(
                                "Reason",
                                "Why they are revoked",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "spec", "reason"))),
                        ColumnFactories.AGE)
                .build();
    }

    static void validateSerialNumber(String field, String text, FieldErrors errors) {
        if (!CertificateId.serialNumber(text).equals(Optional.of(text))) {
            errors.invalid(field, text, "must be a serial number in lower-case hexadecimal without leading zeros");
        }
    }

    static void validateTime(String specField, String text, FieldErrors errors) {
        if (ColumnFactories.instant(text) == null) {
            errors.invalid("spec." + specField, text, "must be a time such as 2027-01-31T12:00:00Z");
        }
    }

    private static final class Rules extends ObjectStrategy {
        Rules() {
            super(Scope.CLUSTER, Shape.PLAIN, NameValidation::subdomain);
        }

        @Override
        public void validate(ObjectNode object, FieldErrors errors) {
            super.validate(object, errors);
            JsonNode spec = object.path("spec");
            String serialNumber = JsonTreeAccessors.text(spec, "serialNumber");
            String user = JsonTreeAccessors.text(spec, "user");
            if (serialNumber.isEmpty() == user.isEmpty()) {
                errors.required("spec", "exactly one of serialNumber and user");
                return;
            }
            if (user.isEmpty()) {
                validateSerialNumber("spec.serialNumber", serialNumber, errors);
            } else if (user.startsWith(Subject.MASTER_PREFIX)) {
                errors.forbidden("spec.user", "a master's identity is revoked with `nakhoda masters remove`");
            }
            String name = user.isEmpty() ? Revocation.nameOfSerial(serialNumber) : Revocation.nameOfUser(user);
            if (!ColumnFactories.name(object).equals(name)) {
                errors.invalid("metadata.name", ColumnFactories.name(object), "must be " + name + " for this spec");
            }
            if (JsonTreeAccessors.text(spec, "reason").length() > MAX_REASON) {
                errors.tooLong("spec.reason", MAX_REASON);
            }
            for (String field : List.of("revokedAt", "expiresAt")) {
                if (!JsonTreeAccessors.text(spec, field).isEmpty()) {
                    validateTime(field, JsonTreeAccessors.text(spec, field), errors);
                }
            }
        }
    }
}
