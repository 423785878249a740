package org.nakhoda.apiserver.admission;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.apiserver.security.authz.CompiledRbacPolicy;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.apiserver.security.authz.RbacRule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * RBAC's guard against climbing: nobody may write a role, or bind one, that grants more than the writer has, unless the
 * verb {@code escalate} (on the role) or {@code bind} (on the role that is bound) is granted explicitly. Written as an
 * admission step because it must see the object as it will be stored.
 */
public final class RbacEscalationCheck implements AdmissionPlugin {
    private final Authorizer authorizer;
    private final RbacAuthorizer rbac;

    public RbacEscalationCheck(Authorizer authorizer, RbacAuthorizer rbac) {
        this.authorizer = authorizer;
        this.rbac = rbac;
    }

    @Override
    public String name() {
        return "RBACEscalationCheck";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE)
                && request.type().group().equals(CompiledRbacPolicy.GROUP)
                && request.subresource().isEmpty();
    }

    @Override
    public void validate(AdmissionRequest request) {
        GroupResource resource = request.type().resource();
        ObjectNode object = request.object();
        if (request.user().groups().contains(UserInfo.GROUP_MASTERS) || changesOnlyGarbageCollection(request)) {
            return;
        }
        if (resource.equals(CompiledRbacPolicy.ROLES) || resource.equals(CompiledRbacPolicy.CLUSTER_ROLES)) {
            checkRole(request, resource, object);
        } else {
            checkBinding(request, resource, object);
        }
    }

    /** Any other change is checked, even with the same rules: a label can aggregate a role into another one. */
    private static boolean changesOnlyGarbageCollection(AdmissionRequest request) {
        return request.old() != null && Json.equal(checkedFields(request.object()), checkedFields(request.old()));
    }

    private static ObjectNode checkedFields(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        JsonTreeAccessors.child(copy, "metadata")
                .remove(List.of("finalizers", "managedFields", "ownerReferences", "resourceVersion"));
        return copy;
    }

    private void checkRole(AdmissionRequest request, GroupResource resource, ObjectNode role) {
        // as for every verb, resourceNames match the name in the path, and a POST has none
        String name = request.context().verb().equals("create") ? "" : request.name();
        if (may(request, "escalate", resource.resource(), name)) {
            return;
        }
        requireHeld(request, resource, RbacRule.listOf(role));
        if ((aggregates(role) || aggregates(request.old()))
                && !missing(request, RbacRule.EVERYTHING).isEmpty()) {
            throw ApiException.forbidden(
                    resource, request.name(), "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private static boolean aggregates(JsonNode role) {
        return role != null && role.path("aggregationRule").isObject();
    }

    private void checkBinding(AdmissionRequest request, GroupResource resource, ObjectNode binding) {
        String kind = binding.path("roleRef").path("kind").asString("");
        String role = binding.path("roleRef").path("name").asString("");
        if (may(request, "bind", kind.equals("ClusterRole") ? "clusterroles" : "roles", role)) {
            return;
        }
        List<RbacRule> granted = rbac.policy()
                .role(binding.path("roleRef"), request.namespace())
                .orElseThrow(() -> ApiException.notFound(
                        kind.equals("ClusterRole") ? CompiledRbacPolicy.CLUSTER_ROLES : CompiledRbacPolicy.ROLES,
                        role));
        requireHeld(request, resource, granted);
    }

    private boolean may(AdmissionRequest request, String verb, String resource, String name) {
        return authorizer
                .authorize(new Attributes(
                        request.user(),
                        verb,
                        CompiledRbacPolicy.GROUP,
                        "v1",
                        resource,
                        "",
                        request.namespace(),
                        name,
                        true,
                        ""))
                .allowed();
    }

    private List<RbacRule> missing(AdmissionRequest request, List<RbacRule> asked) {
        List<RbacRule> held = rbac.policy().rulesOf(request.user(), request.namespace());
        return asked.stream().filter(rule -> !rule.coveredBy(held)).toList();
    }

    private void requireHeld(AdmissionRequest request, GroupResource resource, List<RbacRule> asked) {
        List<RbacRule> missing = missing(request, asked);
        if (missing.isEmpty()) {
            return;
        }
        StringBuilder why = new StringBuilder("user \"")
                .append(request.user().name())
                .append("\" (groups=")
                .append(request.user().groups().stream()
                        .sorted()
                        .map(group -> "\"" + group + "\"")
                        .toList())
                .append(") is attempting to grant RBAC permissions not currently held:");
        missing.forEach(rule -> why.append('\n').append(rule));
        throw ApiException.forbidden(resource, request.name(), why.toString());
    }
}
