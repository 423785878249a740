package org.nakhoda.api.networking;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.core.SelectorValidation;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about network policies. */
final class NetworkPolicyStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");

    NetworkPolicyStrategy() {
        super(Shape.SPEC);
    }

    /** A policy is always about incoming traffic, and about outgoing if it has rules for that. */
    @Override
    public void setDefaults(ObjectNode policy) {
        if (!(policy.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (JsonTreeAccessors.isEmpty(spec.path("policyTypes"))) {
            JsonTreeAccessors.list(spec, "policyTypes").add("Ingress");
            if (!JsonTreeAccessors.isEmpty(spec.path("egress"))) {
                JsonTreeAccessors.list(spec, "policyTypes").add("Egress");
            }
        }
        for (String direction : List.of("ingress", "egress")) {
            for (ObjectNode rule : JsonTreeAccessors.objects(spec, direction)) {
                for (ObjectNode port : JsonTreeAccessors.objects(rule, "ports")) {
                    JsonTreeAccessors.defaultChoice(port, "protocol", "TCP");
                }
            }
        }
    }

    @Override
    public void validate(ObjectNode policy, FieldErrors errors) {
        super.validate(policy, errors);
        JsonNode spec = policy.path("spec");
        SelectorValidation.selector(spec.path("podSelector"), SPEC.child("podSelector"), errors);
        JsonNode types = spec.path("policyTypes");
        if (types.size() > 2) {
            errors.invalid(SPEC.child("policyTypes"), types, "may not specify more than two policyTypes");
        } else {
            for (int i = 0; i < types.size(); i++) {
                String type = types.get(i).asString("");
                if (!type.equals("Ingress") && !type.equals("Egress")) {
                    errors.notSupported(SPEC.child("policyTypes").index(i), types.get(i), List.of("Egress", "Ingress"));
                }
            }
        }
        peers(spec, "ingress", "from", errors);
        peers(spec, "egress", "to", errors);
    }

    private static void peers(JsonNode spec, String direction, String field, FieldErrors errors) {
        int rules = 0;
        for (ObjectNode rule : JsonTreeAccessors.objects(spec, direction)) {
            FieldPath rulePath = SPEC.child(direction).index(rules++);
            ports(rule, rulePath.child("ports"), errors);
            FieldPath path = rulePath.child(field);
            int index = 0;
            for (ObjectNode peer : JsonTreeAccessors.objects(rule, field)) {
                FieldPath at = path.index(index++);
                boolean block = peer.path("ipBlock").isObject();
                if (peer.isEmpty()) {
                    errors.required(at, "must specify a peer");
                } else if (block && peer.size() > 1) {
                    errors.forbidden(at, "may not specify both ipBlock and another peer");
                } else if (block) {
                    block(peer.path("ipBlock"), at.child("ipBlock"), errors);
                }
                SelectorValidation.selector(peer.path("podSelector"), at.child("podSelector"), errors);
                SelectorValidation.selector(peer.path("namespaceSelector"), at.child("namespaceSelector"), errors);
            }
        }
    }

    private static void ports(ObjectNode rule, FieldPath path, FieldErrors errors) {
        int index = 0;
        for (ObjectNode port : JsonTreeAccessors.objects(rule, "ports")) {
            FieldPath at = path.index(index++);
            ValueValidation.oneOf(port, "protocol", List.of("SCTP", "TCP", "UDP"), at, errors);
            JsonNode number = port.path("port");
            if (!number.isMissingNode()) {
                ValueValidation.portOrName(number, at.child("port"), errors);
            }
            if (!port.has("endPort")) {
                continue;
            }
            if (number.isMissingNode()) {
                errors.invalid(
                        at.child("endPort"), port.path("endPort"), "may not be specified when `port` is not specified");
            } else if (number.isString()) {
                errors.invalid(
                        at.child("endPort"), port.path("endPort"), "may not be specified when `port` is non-numeric");
            } else {
                ValueValidation.port(port.path("endPort"), at.child("endPort"), errors);
                if (JsonTreeAccessors.number(port, "endPort", 0) < number.asLong(0)) {
                    errors.invalid(
                            at.child("endPort"), port.path("endPort"), "must be greater than or equal to `port`");
                }
            }
        }
    }

    private static void block(JsonNode block, FieldPath path, FieldErrors errors) {
        String cidr = JsonTreeAccessors.text(block, "cidr");
        if (cidr.isEmpty()) {
            errors.required(path.child("cidr"), "");
            return;
        }
        IpFieldValidation.network(cidr, path.child("cidr"), errors);
        Optional<IpPrefix> outer = IpPrefix.tryParse(cidr);
        int index = 0;
        for (JsonNode except : block.path("except")) {
            FieldPath at = path.child("except").index(index++);
            String text = except.asString("");
            IpFieldValidation.network(text, at, errors);
            Optional<IpPrefix> inner = IpPrefix.tryParse(text);
            if (outer.isPresent() && inner.isPresent() && !isStrictSubset(inner.get(), outer.get())) {
                errors.invalid(at, text, "must be a strict subset of `cidr`");
            }
        }
    }

    private static boolean isStrictSubset(IpPrefix inner, IpPrefix outer) {
        return inner.length() > outer.length() && outer.contains(inner);
    }
}
