package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.pod.TerminatedContainerStatusRule;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a node's agent may write into a pod's status. */
final class PodStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");

    private PodStatusValidation() {}

    static void validate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        JsonNode status = pod.path("status");
        JsonNode before = old.path("status");
        errors.addNew(status, before, PodStatusValidation::conditions);
        String nominated = JsonTreeAccessors.text(status, "nominatedNodeName");
        String fault = nominated.isEmpty() ? null : NameValidation.subdomain(nominated);
        if (fault != null) {
            errors.invalid(STATUS.child("nominatedNodeName"), nominated, fault);
        }
        if (!nominated.isEmpty()
                && !nominated.equals(JsonTreeAccessors.text(before, "nominatedNodeName"))
                && !JsonTreeAccessors.text(old, "spec", "nodeName").isEmpty()) {
            errors.forbidden(
                    STATUS.child("nominatedNodeName"), "may not be set on pods that are already bound to a node");
        }
        for (TerminatedContainerStatusRule.Reversal reversal : TerminatedContainerStatusRule.reversals(pod, old)) {
            errors.forbidden(
                    STATUS.child(reversal.list()).index(reversal.index()).child("state"),
                    "may not be transitioned to non-terminated state");
        }
        ValueValidation.notNegative(status, "observedGeneration", STATUS, errors);
        ValueValidation.immutable(status, before, "qosClass", STATUS, errors);
        addresses(status, before, "podIPs", errors);
        addresses(status, before, "hostIPs", errors);
        if (!JsonTreeAccessors.isEmpty(status.path("hostIPs"))
                && !JsonTreeAccessors.text(status.path("hostIPs").path(0), "ip")
                        .equals(JsonTreeAccessors.text(status, "hostIP"))) {
            errors.invalid(
                    STATUS.child("hostIPs").index(0).child("ip"),
                    status.path("hostIPs").path(0).path("ip"),
                    "must be equal to `hostIP`");
        }
        errors.addNew(pod, old, PodDeviceStatusValidation::validate);
    }

    private static void conditions(JsonNode status, FieldErrors errors) {
        int index = 0;
        for (ObjectNode condition : JsonTreeAccessors.objects(status, "conditions")) {
            ValueValidation.notNegative(
                    condition, "observedGeneration", STATUS.child("conditions").index(index), errors);
            String type = JsonTreeAccessors.text(condition, "type");
            String fault = NameValidation.qualified(type);
            if (fault != null) {
                // where Kubernetes looks for it, too
                errors.invalid(STATUS.child("conditions").index(index).child("Type"), type, fault);
            }
            index++;
        }
    }

    /** One of each family; what was there before may stay as it is. */
    private static void addresses(JsonNode status, JsonNode before, String field, FieldErrors errors) {
        Set<String> known = new HashSet<>();
        JsonTreeAccessors.objects(before, field).forEach(address -> known.add(JsonTreeAccessors.text(address, "ip")));
        int index = 0;
        int ofFour = 0;
        int ofSix = 0;
        for (ObjectNode address : JsonTreeAccessors.objects(status, field)) {
            String ip = JsonTreeAccessors.text(address, "ip");
            if (!known.contains(ip)) {
                IpFieldValidation.address(ip, STATUS.child(field).index(index), errors);
            }
            ofSix += ip.indexOf(':') >= 0 ? 1 : 0;
            ofFour += ip.indexOf(':') >= 0 ? 0 : 1;
            index++;
        }
        if (ofFour > 1 || ofSix > 1) {
            errors.invalid(
                    STATUS.child(field), status.path(field), "may specify no more than one IP for each IP family");
        }
    }
}
