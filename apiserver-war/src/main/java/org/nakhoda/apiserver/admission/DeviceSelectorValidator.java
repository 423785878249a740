package org.nakhoda.apiserver.admission;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.cel.DeviceCelEnvironment;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Rejects DeviceClasses and ResourceClaims whose CEL selectors do not compile. What an update leaves as it is is not looked at again. */
public final class DeviceSelectorValidator implements AdmissionPlugin {
    private static final FieldPath SPEC = FieldPath.of("spec");

    /** The selectors of one list, and where it stands. */
    private record Place(JsonNode selectors, FieldPath path) {}

    @Override
    public String name() {
        return "DeviceSelectors";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.type().group().equals("resource.k8s.io")
                && request.object() != null
                && request.subresource().isEmpty();
    }

    @Override
    public void validate(AdmissionRequest request) {
        JsonNode spec = request.object().path("spec");
        if (request.old() != null && spec.equals(request.old().path("spec"))) {
            return;
        }
        FieldErrors errors = new FieldErrors();
        for (Place place : places(request.type().kind(), spec)) {
            int index = 0;
            for (ObjectNode selector : JsonTreeAccessors.objects(place.selectors())) {
                String expression = JsonTreeAccessors.text(selector, "cel", "expression");
                FieldPath at = place.path().index(index++).child("cel", "expression");
                DeviceCelEnvironment.fault(expression).ifPresent(fault -> errors.invalid(at, expression, fault));
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(request.type().group(), request.type().kind(), request.name(), errors.causes());
        }
    }

    private static List<Place> places(String kind, JsonNode spec) {
        return switch (kind) {
            case "DeviceClass" -> List.of(new Place(spec.path("selectors"), SPEC.child("selectors")));
            case "ResourceClaim" -> ofClaim(spec, SPEC);
            case "ResourceClaimTemplate" -> ofClaim(spec.path("spec"), SPEC.child("spec"));
            default -> List.of();
        };
    }

    private static List<Place> ofClaim(JsonNode spec, FieldPath path) {
        List<Place> places = new ArrayList<>();
        int index = 0;
        for (ObjectNode request : JsonTreeAccessors.objects(spec.path("devices"), "requests")) {
            FieldPath at = path.child("devices", "requests").index(index++);
            places.add(new Place(request.path("exactly").path("selectors"), at.child("exactly", "selectors")));
            int alternative = 0;
            for (ObjectNode one : JsonTreeAccessors.objects(request, "firstAvailable")) {
                FieldPath inner = at.child("firstAvailable").index(alternative++);
                places.add(new Place(one.path("selectors"), inner.child("selectors")));
            }
        }
        return places;
    }
}
