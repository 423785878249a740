package org.nakhoda.api.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.validation.FieldErrors;
import tools.jackson.databind.node.ObjectNode;

class PodResizeValidationTest {
    private static final String POD = """
            spec:
              resources: {requests: {cpu: 3, memory: 1Gi}, limits: {cpu: 4, hugepages-2Mi: 2Mi}}
              initContainers:
              - {name: first, resources: {requests: {cpu: 100m}}}
              - {name: second, resources: {requests: {cpu: 200m}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
              containers: [{name: main, resources: {requests: {cpu: 300m}, claims: [{name: gpu}]}}]
            """;

    @Test
    void a_renamed_container_is_named() {
        FieldErrors errors = new FieldErrors();

        PodResizeValidation.validate(
                (ObjectNode) Yaml.parse(POD.replace("name: main", "name: other")),
                (ObjectNode) Yaml.parse(POD),
                errors);

        assertThat(errors.causes()).first().asString().contains("spec.containers[0].name", "may not be renamed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu: 4              | cpu: 5             |
            cpu: 100m           | cpu: 150m          |
            cpu: 300m           | cpu: 350m          |
            cpu: 200m           | cpu: 250m          | non-sidecar init containers with a resize policy
            ', memory: 1Gi'     | ''                 | resource requests cannot be removed
            hugepages-2Mi: 2Mi  | hugepages-2Mi: 4Mi | only cpu and memory
            name: gpu           | name: other        | only cpu and memory

            """)
    void processors_and_memory_of_the_pod_and_of_all_its_containers_may_change(String old, String now, String fault) {
        FieldErrors errors = new FieldErrors();

        PodResizeValidation.validate(
                (ObjectNode) Yaml.parse(POD.replaceFirst(old, now)), (ObjectNode) Yaml.parse(POD), errors);

        if (fault == null) {
            assertThat(errors.causes()).isEmpty();
        } else {
            assertThat(errors.causes()).singleElement().asString().contains(fault);
        }
    }
}
