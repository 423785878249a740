package org.nakhoda.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

class BuiltinSchemasTest {
    private static final Map<String, Schema> POD_SPEC =
            BuiltinSchemas.of("io.k8s.api.core.v1.PodSpec").properties();

    @Test
    void everyListOfObjectsHasAListTypeAndKeysThatItsElementsHave() {
        for (String name : BuiltinSchemas.names()) {
            BuiltinSchemas.of(name).properties().forEach((field, schema) -> {
                if (schema.type() == Schema.Type.ARRAY && schema.items().type() == Schema.Type.OBJECT) {
                    assertThat(schema.listType()).as("%s.%s", name, field).isNotNull();
                    assertThat(schema.listMapKeys())
                            .isSubsetOf(schema.items().properties().keySet());
                    if (schema.patchMergeKey() != null) {
                        assertThat(schema.items().properties()).containsKey(schema.patchMergeKey());
                    }
                }
            });
        }
    }

    @Test
    void containersMergeByNameAndVolumesAlsoDropSiblingKeys() {
        assertThat(POD_SPEC.get("containers").patchMergeKey()).isEqualTo("name");
        assertThat(POD_SPEC.get("containers").listMapKeys()).containsExactly("name");
        assertThat(POD_SPEC.get("volumes").patchStrategy()).isEqualTo("merge,retainKeys");
        assertThat(POD_SPEC.get("tolerations").listType()).isEqualTo("atomic");
        assertThat(POD_SPEC.get("topologySpreadConstraints").listMapKeys())
                .containsExactly("topologyKey", "whenUnsatisfiable");
    }

    @Test
    void anAtomicTypeIsAtomicWhereverItIsAFieldAndAnAtomicMapOnlyThere() {
        Map<String, Schema> service =
                BuiltinSchemas.of("io.k8s.api.core.v1.ServiceSpec").properties();
        Map<String, Schema> deployment =
                BuiltinSchemas.of("io.k8s.api.apps.v1.DeploymentSpec").properties();

        assertThat(deployment.get("selector").mapType()).isEqualTo("atomic");
        assertThat(deployment.get("template").mapType()).isNull();
        assertThat(service.get("selector").mapType()).isEqualTo("atomic");
        assertThat(service.get("ports")
                        .items()
                        .properties()
                        .get("protocol")
                        .defaultValue()
                        .asString())
                .isEqualTo("TCP");
    }

    @Test
    void everyDroppedAlphaFieldExists() {
        for (String name : AlphaFields.all()) {
            int dot = name.lastIndexOf('.');
            assertThat(BuiltinSchemas.of(name.substring(0, dot)).properties()).containsKey(name.substring(dot + 1));
        }
    }

    @Test
    void anAlphaFieldIsDroppedWithoutBeingUnknown() {
        ObjectNode volume = (ObjectNode) Json.parse("{\"name\":\"v\",\"emptyDir\":{\"mode\":448}}");

        SchemaConformanceResult result =
                SchemaConformanceResult.check(BuiltinSchemas.of("io.k8s.api.core.v1.Volume"), volume);

        assertThat(result.unknownFields()).isEmpty();
        assertThat(volume.path("emptyDir")).hasToString("{}");
    }

    @Test
    void enumValuesAreKnown() {
        assertThat(POD_SPEC.get("restartPolicy").enumValues()).containsExactly("Always", "Never", "OnFailure");
    }

    @ParameterizedTest
    @CsvSource({
        "io.k8s.api.core.v1.PodSpec, containers",
        "io.k8s.api.events.v1.Event, note",
        "io.k8s.api.certificates.v1.ClusterTrustBundleSpec, trustBundle",
        "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps, x-kubernetes-list-type"
    })
    void fieldsHaveDescriptions(String definition, String field) {
        assertThat(BuiltinSchemas.description(definition, field)).isNotEmpty();
    }
}
