package org.nakhoda.api.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.flowcontrol.MandatorySpecs;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.patch.MergePatch;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.api.validation.FieldErrors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Values that Kubernetes rejects are rejected when they are new, and block no update of an object that already has them. */
class RejectedValuesTest {
    @TestFactory
    Stream<DynamicTest> the_cases_of_the_table() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("rejected-values.yaml")) {
            return Yaml.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .valueStream()
                    .flatMap(group -> group.path("cases")
                            .valueStream()
                            .map(row -> DynamicTest.dynamicTest(
                                    group.path("kind").asString() + " " + row, () -> check(group, row))));
        }
    }

    private static void check(JsonNode group, JsonNode row) {
        Strategy strategy =
                strategy(group.path("group").asString(""), group.path("kind").asString());
        ObjectNode base = (ObjectNode) Yaml.parse("{metadata: {name: a, namespace: b, uid: u, resourceVersion: '1'}}");
        if (group.path("cluster").asBoolean(false)) {
            base.withObject("/metadata").remove("namespace");
        }
        ObjectNode valid = patched(strategy, patched(strategy, base, group.path("valid")), row.path("before"));
        ObjectNode changed = patched(strategy, valid, row.path("patch"));
        boolean status = row.path("patch").has("status") && !row.has("create");

        assertThat(errors(strategy, changed, valid, status))
                .isEqualTo(row.has("field") ? List.of(row.path("field").asString()) : List.of());
        assertThat(errors(strategy, changed, changed, status))
                .as("once it is stored")
                .isEmpty();
    }

    private static Strategy strategy(String group, String kind) {
        return BuiltinCatalogue.instance()
                .byKind(group, "v1", kind)
                .orElseThrow()
                .strategy();
    }

    private static ObjectNode patched(Strategy strategy, ObjectNode object, JsonNode patch) {
        ObjectNode patched = patch.isObject() ? (ObjectNode) new MergePatch(patch).apply(object.deepCopy()) : object;
        strategy.setDefaults(patched);
        return patched;
    }

    private static List<String> errors(Strategy strategy, ObjectNode object, ObjectNode old, boolean status) {
        FieldErrors errors = new FieldErrors();
        if (status) {
            strategy.validateStatusUpdate(object, old, errors);
        } else {
            errors.addNew(object, old, strategy::validate);
        }
        return errors.causes().stream().map(StatusCause::field).distinct().toList();
    }

    @Test
    void a_stored_invalid_value_may_move_but_not_multiply() {
        Strategy services = strategy("", "Service");
        String service =
                "{metadata: {name: a, namespace: b}, spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerSourceRanges: [%s]}}";
        ObjectNode stored = patched(services, Json.object(), Yaml.parse(service.formatted("10.0.0.1/8")));

        assertThat(errors(
                        services,
                        patched(services, stored, Yaml.parse(service.formatted("1.0.0.0/8, 10.0.0.1/8"))),
                        stored,
                        false))
                .isEmpty();
        assertThat(errors(
                        services,
                        patched(services, stored, Yaml.parse(service.formatted("10.0.0.1/8, 10.0.0.1/8"))),
                        stored,
                        false))
                .hasSize(1);
        assertThat(errors(
                        services,
                        patched(services, stored, Yaml.parse(service.formatted("10.0.0.2/8"))),
                        stored,
                        false))
                .hasSize(1);
    }

    @Test
    void the_mandatory_flow_control_objects_keep_their_specs() {
        for (String name : List.of("exempt", "catch-all")) {
            assertThat(changed(
                            "FlowSchema",
                            name,
                            MandatorySpecs.ofSchema(name).orElseThrow(),
                            "{priorityLevelConfiguration: {name: x}}"))
                    .containsExactly("spec");
        }
        String level = "PriorityLevelConfiguration";
        assertThat(changed(
                        level,
                        "catch-all",
                        MandatorySpecs.ofLevel("catch-all").orElseThrow(),
                        "{limited: {lendablePercent: 9}}"))
                .containsExactly("spec");
        assertThat(changed(
                        level,
                        "exempt",
                        MandatorySpecs.ofLevel("exempt").orElseThrow(),
                        "{exempt: {lendablePercent: 9}}"))
                .isEmpty();
    }

    private static List<String> changed(String kind, String name, ObjectNode spec, String patch) {
        Strategy strategy = strategy("flowcontrol.apiserver.k8s.io", kind);
        ObjectNode stored =
                patched(strategy, Json.object().set("spec", spec), Yaml.parse("{metadata: {name: " + name + "}}"));
        FieldErrors errors = new FieldErrors();
        strategy.validate(stored, errors);
        assertThat(errors.causes()).isEmpty();
        return errors(strategy, patched(strategy, stored, Yaml.parse("{spec: " + patch + "}")), stored, false);
    }
}
