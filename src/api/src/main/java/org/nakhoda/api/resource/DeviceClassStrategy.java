package org.nakhoda.api.resource;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about device classes. */
final class DeviceClassStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    DeviceClassStrategy() {
        super(Scope.CLUSTER, Shape.SPEC, NameValidation::subdomain);
    }

    @Override
    public void validate(ObjectNode deviceClass, FieldErrors errors) {
        super.validate(deviceClass, errors);
        JsonNode spec = deviceClass.path("spec");
        DeviceRequestValidation.selectors(spec.path("selectors"), SPEC.child("selectors"), errors);
        DeviceClaimValidation.configurations(
                spec.path("config"), DeviceClaimValidation.MOST_CONFIGURATIONS, null, SPEC.child("config"), errors);
        if (spec.has("extendedResourceName") && !isExtended(JsonTreeAccessors.text(spec, "extendedResourceName"))) {
            errors.invalid(
                    SPEC.child("extendedResourceName"),
                    spec.path("extendedResourceName"),
                    "must be a resource's name with a domain that is not Kubernetes' own, such as example.com/gpu");
        }
    }

    /** It must do as a quota's name, too, which begins with {@code requests.}. */
    private static boolean isExtended(String name) {
        return name.indexOf('/') > 0
                && !name.contains("kubernetes.io/")
                && !name.startsWith("requests.")
                && NameValidation.qualified("requests." + name) == null;
    }
}
