package org.nakhoda.apiserver.admission;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.resource.DeviceTaintRuleKind;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults a device taint's {@code timeAdded}, from which {@code tolerationSeconds} count. A rule's new effect is a new taint. */
public final class DeviceTaintTime implements AdmissionPlugin {
    private static final GroupResource SLICES = new GroupResource("resource.k8s.io", "resourceslices");
    private static final String TIME = "timeAdded";

    private final Clock clock;

    public DeviceTaintTime(Clock clock) {
        this.clock = clock;
    }

    @Override
    public String name() {
        return "DeviceTaintTime";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        GroupResource resource = request.type().resource();
        return (resource.equals(DeviceTaintRuleKind.RESOURCE) || resource.equals(SLICES))
                && request.object() != null
                && request.subresource().isEmpty();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        JsonNode spec = request.object().path("spec");
        for (ObjectNode device : JsonTreeAccessors.objects(spec, "devices")) {
            JsonTreeAccessors.objects(device, "taints")
                    .forEach(taint -> JsonTreeAccessors.defaultText(taint, TIME, now));
        }
        if (spec.path("taint") instanceof ObjectNode taint) {
            JsonNode before = request.old() == null
                    ? MissingNode.getInstance()
                    : request.old().at("/spec/taint");
            if (!taint.path("effect").equals(before.path("effect"))
                    && taint.path(TIME).equals(before.path(TIME))) {
                taint.remove(TIME);
            }
            JsonTreeAccessors.defaultText(taint, TIME, now);
        }
    }
}
