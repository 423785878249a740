package org.nakhoda.it.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.it.cluster.Eventually;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defines kinds with {@link RandomSchemas} on both servers, and compares how they prune, default and validate objects of them. */
final class CustomResourceRound {
    private static final String KIND = "(random)";
    private static final String GROUP = "random.example.com";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final int SCHEMAS = 150;
    private static final int OBJECTS = 16;

    private final ComparedServer ours;
    private final ComparedServer theirs;
    private final Report report;

    CustomResourceRound(ComparedServer ours, ComparedServer theirs, Report report) {
        this.ours = ours;
        this.theirs = theirs;
        this.report = report;
    }

    /** @param chosen is asked about each definition; its place is the seed */
    void run(Predicate<ComparisonRequest> chosen) {
        for (int seed = 0; seed < SCHEMAS; seed++) {
            RandomSchemas random = new RandomSchemas(seed);
            ObjectNode schema = random.object(3);
            ComparisonRequest define = ComparisonRequest.of(
                            KIND, "define", Integer.toString(seed), schema.toString(), "POST", DEFINITIONS)
                    .with(definition("k" + seed, schema));
            if (chosen.test(define)) {
                if (define(define)) {
                    compareObjects("k" + seed, schema, random);
                }
                both(ComparisonRequest.of(KIND, "", "", "", "DELETE", DEFINITIONS + "/k" + seed + "." + GROUP));
            }
        }
    }

    private static JsonNode definition(String plural, JsonNode schema) {
        return Yaml.parse("""
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %1$s.%2$s},
                 spec: {group: %2$s, scope: Cluster, names: {plural: %1$s, kind: %3$s},
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: %4$s}}}}]}}
                """.formatted(plural, GROUP, plural.toUpperCase(Locale.ROOT), schema));
    }

    /** Only the verdict is compared: the status of a new definition, and the paths in its errors, differ on purpose. */
    private boolean define(ComparisonRequest request) {
        NormalizedResponse here = ours.ask(request);
        NormalizedResponse there = theirs.ask(request);
        report.add(
                request,
                here.isAccepted() == there.isAccepted() ? List.of() : Difference.between(request, here, there));
        return here.isAccepted() && there.isAccepted();
    }

    private void compareObjects(String plural, JsonNode schema, RandomSchemas random) {
        String collection = "/apis/" + GROUP + "/v1/" + plural;
        Eventually.eventually(() -> assertThat(both(ComparisonRequest.of(KIND, "", "", "", "GET", collection)))
                .isTrue());
        Optional<JsonNode> stored = Optional.empty();
        for (int i = 0; i < OBJECTS; i++) {
            JsonNode spec = random.value(schema, i % 2 == 0 ? 0 : 15);
            ObjectNode object = Json.object()
                    .put("apiVersion", GROUP + "/v1")
                    .put("kind", plural.toUpperCase(Locale.ROOT))
                    .set("spec", spec);
            object.putObject("metadata").put("name", "a");
            String place = plural + " " + schema;
            if (stored.isEmpty()) {
                boolean accepted = compare(
                        ComparisonRequest.of(KIND, "create", place, spec.toString(), "POST", collection + "?dryRun=All")
                                .with(object));
                if (accepted
                        && i >= OBJECTS / 2
                        && both(ComparisonRequest.of(KIND, "", "", "", "POST", collection)
                                .with(object))) {
                    stored = Optional.of(spec);
                }
            } else {
                String variant = stored.get() + " to " + spec;
                compare(ComparisonRequest.of(KIND, "merge patch", place, variant, "PATCH", collection + "/a?dryRun=All")
                        .with(LiveServer.MERGE, object));
                compare(ComparisonRequest.of(
                                KIND,
                                "apply",
                                place,
                                variant,
                                "PATCH",
                                collection + "/a?dryRun=All&force=true&fieldManager=second")
                        .with(LiveServer.APPLY, object));
            }
        }
    }

    /** @return whether both accepted it */
    private boolean compare(ComparisonRequest request) {
        NormalizedResponse here = ours.ask(request);
        NormalizedResponse there = theirs.ask(request);
        report.add(request, Difference.between(request, here, there));
        return here.isAccepted() && there.isAccepted();
    }

    private boolean both(ComparisonRequest request) {
        boolean here = ours.ask(request).isAccepted();
        return theirs.ask(request).isAccepted() && here;
    }
}
