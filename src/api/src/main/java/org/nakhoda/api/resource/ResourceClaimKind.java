package org.nakhoda.api.resource;

import java.util.StringJoiner;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A claim to devices, which pods use. */
public final class ResourceClaimKind {
    /** Whoever allocates devices puts it on the claim. */
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    private ResourceClaimKind() {}

    public static ResourceType declare() {
        return ResourceType.of("resource.k8s.io", "v1", "ResourceClaim")
                .plural("resourceclaims")
                .subresources("status")
                .schema(BuiltinSchemas.of("io.k8s.api.resource.v1.ResourceClaim"))
                .strategy(new ResourceClaimStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("State", "State of the claim", ResourceClaimKind::state),
                        ColumnFactories.AGE)
                .build();
    }

    private static String state(ObjectNode claim) {
        StringJoiner states = new StringJoiner(",");
        JsonNode status = claim.path("status");
        boolean going = claim.path("metadata").has("deletionTimestamp");
        if (going) {
            states.add("deleted");
        }
        boolean allocated = status.path("allocation").isObject();
        if (!allocated && !going) {
            states.add("pending");
        } else if (allocated) {
            states.add("allocated");
            if (!JsonTreeAccessors.isEmpty(status.path("reservedFor"))) {
                states.add("reserved");
            }
        }
        return states.toString();
    }
}
