package org.nakhoda.api.admissionregistration;

import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Policies in CEL that judge or change writes, and what binds them to parts of the cluster. */
public final class AdmissionPolicyKinds {
    private AdmissionPolicyKinds() {}

    public static ResourceType declareValidating() {
        return of("ValidatingAdmissionPolicy", "validatingadmissionpolicies")
                .subresources("status")
                .strategy(new ValidatingPolicyStrategy())
                .columns(policyColumns("validations"))
                .build();
    }

    public static ResourceType declareMutating() {
        return of("MutatingAdmissionPolicy", "mutatingadmissionpolicies")
                .strategy(new MutatingPolicyStrategy())
                .columns(policyColumns("mutations"))
                .build();
    }

    public static ResourceType declareValidatingBinding() {
        return of("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings")
                .strategy(new PolicyBindingStrategy(true))
                .columns(bindingColumns())
                .build();
    }

    public static ResourceType declareMutatingBinding() {
        return of("MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings")
                .strategy(new PolicyBindingStrategy(false))
                .columns(bindingColumns())
                .build();
    }

    private static ResourceType.Builder of(String kind, String plural) {
        return ResourceType.of("admissionregistration.k8s.io", "v1", kind)
                .plural(plural)
                .clusterScoped()
                .categories("api-extensions")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.admissionregistration.v1." + kind));
    }

    private static Column[] policyColumns(String list) {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.number(
                    Character.toUpperCase(list.charAt(0)) + list.substring(1),
                    "Number of " + list,
                    o -> o.path("spec").path(list).size()),
            ColumnFactories.text("ParamKind", "The kind of its parameters", AdmissionPolicyKinds::paramKind),
            ColumnFactories.AGE
        };
    }

    private static String paramKind(ObjectNode policy) {
        JsonNode kind = policy.path("spec").path("paramKind");
        return kind.isObject()
                ? JsonTreeAccessors.text(kind, "apiVersion") + "/" + JsonTreeAccessors.text(kind, "kind")
                : "<unset>";
    }

    private static Column[] bindingColumns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text(
                    "PolicyName", "The policy that it binds", o -> JsonTreeAccessors.text(o, "spec", "policyName")),
            ColumnFactories.text("ParamRef", "Reference to its parameters", AdmissionPolicyKinds::paramRef),
            ColumnFactories.AGE
        };
    }

    private static String paramRef(ObjectNode binding) {
        JsonNode reference = binding.path("spec").path("paramRef");
        if (!reference.isObject()) {
            return "<unset>";
        }
        String namespace = JsonTreeAccessors.text(reference, "namespace");
        String name = JsonTreeAccessors.text(reference, "name");
        String shown = name.isEmpty() ? ColumnFactories.selector(reference.path("selector")) : name;
        return namespace.isEmpty() ? shown : namespace + "/" + shown;
    }
}
