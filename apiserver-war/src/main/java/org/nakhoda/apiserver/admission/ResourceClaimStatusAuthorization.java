package org.nakhoda.apiserver.admission;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import tools.jackson.databind.JsonNode;

/**
 * Divides the status of a ResourceClaim between its writers, as Kubernetes 1.37 does. Allocating and reserving needs
 * {@code resourceclaims/binding} cluster-wide. A device's status needs {@code resourceclaims/driver} for the name of its driver, on
 * any node or on the node that the caller's pod runs on.
 */
public final class ResourceClaimStatusAuthorization implements AdmissionPlugin {
    private static final GroupResource CLAIMS = new GroupResource("resource.k8s.io", "resourceclaims");
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final String NODE_NAME = "authentication.kubernetes.io/node-name";

    private final Authorizer authorizer;

    public ResourceClaimStatusAuthorization(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "ResourceClaimStatusAuthorization";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.operation() == Operation.UPDATE
                && request.subresource().equals("status")
                && request.type().resource().equals(CLAIMS);
    }

    @Override
    public void validate(AdmissionRequest request) {
        JsonNode status = request.object().path("status");
        JsonNode before = request.old().path("status");
        String verb = request.context().verb();
        FieldErrors errors = new FieldErrors();
        boolean binds = !status.path("allocation").equals(before.path("allocation"))
                || !status.path("reservedFor").equals(before.path("reservedFor"));
        if (binds && !may(request, verb, "binding", "", "")) {
            errors.forbidden(
                    STATUS.child("allocation"),
                    "changing status.allocation or status.reservedFor requires resource=\"resourceclaims/binding\", verb=\""
                            + verb + "\" permission in a ClusterRoleBinding");
        }
        // deallocation drops the status of all devices
        if (status.path("allocation").isObject()) {
            List<String> verbs = runsOnAllocatedNode(request.user(), status.path("allocation"))
                    ? List.of("associated-node:" + verb, "arbitrary-node:" + verb)
                    : List.of("arbitrary-node:" + verb);
            for (String driver : changedDrivers(status.path("devices"), before.path("devices"))) {
                if (verbs.stream().noneMatch(one -> may(request, one, "driver", request.namespace(), driver))) {
                    errors.forbidden(
                            STATUS.child("devices"),
                            "changing status.devices requires resource=\"resourceclaims/driver\", verb=\"" + verbs
                                    + "\" permission for the driver " + driver
                                    + "; it is forbidden, because this user cannot " + verbs.get(0));
                }
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(CLAIMS.group(), request.type().kind(), request.name(), errors.causes());
        }
    }

    private boolean may(AdmissionRequest request, String verb, String subresource, String namespace, String name) {
        return authorizer
                .authorize(new Attributes(
                        request.user(),
                        verb,
                        CLAIMS.group(),
                        request.type().version(),
                        CLAIMS.resource(),
                        subresource,
                        namespace,
                        name,
                        true,
                        ""))
                .allowed();
    }

    /** The drivers of the entries that are in only one of the lists. */
    private static Set<String> changedDrivers(JsonNode devices, JsonNode before) {
        Set<JsonNode> removed = new HashSet<>(before.values());
        Set<String> drivers = new TreeSet<>();
        for (JsonNode device : devices) {
            if (!removed.remove(device)) {
                drivers.add(JsonTreeAccessors.text(device, "driver"));
            }
        }
        removed.forEach(device -> drivers.add(JsonTreeAccessors.text(device, "driver")));
        return drivers;
    }

    /** Whether the allocation selects exactly one node by name, and the caller has the token of a pod on it. */
    private static boolean runsOnAllocatedNode(UserInfo user, JsonNode allocation) {
        JsonNode terms = allocation.path("nodeSelector").path("nodeSelectorTerms");
        JsonNode fields = terms.path(0).path("matchFields");
        JsonNode field = fields.path(0);
        return user.name().startsWith("system:serviceaccount:")
                && terms.size() == 1
                && terms.path(0).path("matchExpressions").isEmpty()
                && fields.size() == 1
                && JsonTreeAccessors.text(field, "key").equals("metadata.name")
                && JsonTreeAccessors.text(field, "operator").equals("In")
                && field.path("values").size() == 1
                && List.of(field.path("values").path(0).asString(""))
                        .equals(user.extra().get(NODE_NAME));
    }
}
