package org.nakhoda.apiserver.extension.customresource;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.apiextensions.CelValidationRules;
import org.nakhoda.api.apiextensions.CrdSchemas;
import org.nakhoda.api.apiextensions.CustomResourceDefinitionKind;
import org.nakhoda.api.cel.CrdCelEnvironment;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import tools.jackson.databind.JsonNode;

/** Rejects CRDs whose CEL rules do not compile or may cost too much. A schema that an update leaves as it is is not looked at again. */
public final class CrdValidationRuleCheck implements AdmissionPlugin {
    @Override
    public String name() {
        return "CustomResourceValidationRules";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.object() != null
                && request.subresource().isEmpty()
                && request.type().resource().equals(CustomResourceDefinitionKind.RESOURCE);
    }

    @Override
    public void validate(AdmissionRequest request) {
        Set<JsonNode> before = new HashSet<>();
        if (request.old() != null) {
            CrdSchemas.of(request.old()).forEach(declared -> before.add(declared.schema()));
        }
        FieldErrors errors = new FieldErrors();
        for (CrdSchemas declared : CrdSchemas.of(request.object())) {
            if (!before.contains(declared.schema()) && CelValidationRules.statedIn(declared.schema())) {
                CrdCelEnvironment.check(declared.schema(), declared.path(), errors);
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(request.type().group(), request.type().kind(), request.name(), errors.causes());
        }
    }
}
