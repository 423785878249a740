package org.nakhoda.apiserver.admission;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Allows DRA admin access, which reaches devices that others use, only in namespaces that are labelled for it. */
public final class DraAdminAccessAdmission implements AdmissionPlugin {
    private static final String LABEL = "resource.kubernetes.io/admin-access";
    private static final FieldPath REQUESTS = FieldPath.of("spec").child("devices", "requests");
    private static final FieldPath RESULTS =
            FieldPath.of("status").child("allocation", "devices").child("results");

    private final ClusterStore store;

    public DraAdminAccessAdmission(ClusterStore store) {
        this.store = store;
    }

    @Override
    public String name() {
        return "AdministratorDevices";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        boolean claims = List.of("resourceclaims", "resourceclaimtemplates")
                .contains(request.type().resource().resource());
        return claims
                && request.type().group().equals("resource.k8s.io")
                && (request.operation() == Operation.CREATE
                        || request.operation() == Operation.UPDATE
                                && request.subresource().equals("status"));
    }

    @Override
    public void validate(AdmissionRequest request) {
        FieldPath asked = request.operation() == Operation.CREATE ? requested(request.object()) : granted(request);
        if (asked == null || isMarked(request.namespace())) {
            return;
        }
        FieldErrors errors = new FieldErrors();
        errors.forbidden(
                asked, "admin access to devices requires the `" + LABEL + ": true` label on the containing namespace");
        throw ApiException.invalid(request.type().group(), request.type().kind(), request.name(), errors.causes());
    }

    /** Null if nothing asks for it. */
    private static FieldPath requested(ObjectNode object) {
        JsonNode spec = object.path("spec");
        int index = 0;
        for (ObjectNode one :
                JsonTreeAccessors.objects((spec.has("spec") ? spec.path("spec") : spec).path("devices"), "requests")) {
            if (JsonTreeAccessors.flag(one.path("exactly"), "adminAccess")) {
                return REQUESTS.index(index).child("adminAccess");
            }
            index++;
        }
        return null;
    }

    /** What has been given stays. */
    private static FieldPath granted(AdmissionRequest request) {
        if (request.old().path("status").path("allocation").isObject()) {
            return null;
        }
        int index = 0;
        JsonNode devices = request.object().path("status").path("allocation").path("devices");
        for (ObjectNode one : JsonTreeAccessors.objects(devices, "results")) {
            if (JsonTreeAccessors.flag(one, "adminAccess")) {
                return RESULTS.index(index).child("adminAccess");
            }
            index++;
        }
        return null;
    }

    private boolean isMarked(String namespace) {
        return store.get(new ResourceKey(GroupResource.core("namespaces"), "", namespace))
                .map(object -> Json.parse(object.json()).path("metadata").path("labels"))
                .filter(labels -> JsonTreeAccessors.text(labels, LABEL).equals("true"))
                .isPresent();
    }
}
