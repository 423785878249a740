package org.nakhoda.api.flowcontrol;

import java.util.Optional;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** The fixed specs of the FlowSchemas and PriorityLevelConfigurations named {@code exempt} and {@code catch-all}. */
public final class MandatorySpecs {
    private static final String ALL_REQUESTS = """
            "resourceRules": [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "namespaces": ["*"], "clusterScope": true}],
            "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}]
            """;

    private MandatorySpecs() {}

    /** Empty if the FlowSchema is not mandatory. */
    public static Optional<ObjectNode> ofSchema(String name) {
        return switch (name) {
            case "exempt" -> parse("""
                    {"matchingPrecedence": 1, "priorityLevelConfiguration": {"name": "exempt"},
                     "rules": [{"subjects": [{"kind": "Group", "group": {"name": "system:masters"}}], %s}]}
                    """.formatted(ALL_REQUESTS));
            case "catch-all" -> parse("""
                    {"matchingPrecedence": 10000, "priorityLevelConfiguration": {"name": "catch-all"},
                     "distinguisherMethod": {"type": "ByUser"},
                     "rules": [{"subjects": [{"kind": "Group", "group": {"name": "system:unauthenticated"}},
                                             {"kind": "Group", "group": {"name": "system:authenticated"}}], %s}]}
                    """.formatted(ALL_REQUESTS));
            default -> Optional.empty();
        };
    }

    /** Empty if the level is not mandatory. Administrators may change the field {@code exempt}. */
    public static Optional<ObjectNode> ofLevel(String name) {
        return switch (name) {
            case "exempt" -> parse("""
                    {"type": "Exempt", "exempt": {"nominalConcurrencyShares": 0, "lendablePercent": 0}}
                    """);
            case "catch-all" -> parse("""
                    {"type": "Limited",
                     "limited": {"nominalConcurrencyShares": 5, "lendablePercent": 0, "limitResponse": {"type": "Reject"}}}
                    """);
            default -> Optional.empty();
        };
    }

    private static Optional<ObjectNode> parse(String json) {
        return Optional.of((ObjectNode) Json.parse(json));
    }
}
