package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.client.connect.Serialization;
import org.nakhoda.node.status.PodFacts.Failure;

class ConfinementTest {
    private static Pod pod(String annotation, String spec, String container) {
        String annotations =
                annotation == null ? "" : "container.apparmor.security.beta.kubernetes.io/c: " + annotation;
        String yaml = "{metadata: {annotations: {%s}}, spec: {containers: [{name: c, %s}], %s}}"
                .formatted(annotations, Objects.toString(container, ""), Objects.toString(spec, ""));
        return Serialization.lean().unmarshal(Yaml.parse(yaml).toString(), Pod.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                            | hostUsers: true                                             |  |
                            | hostUsers: false                                            |  | PodFeatureUnsupported
                            | securityContext: {supplementalGroupsPolicy: Merge}          |  |
                            | securityContext: {supplementalGroupsPolicy: Strict}         |  | SupplementalGroupsPolicyNotSupported
                            |  | volumeMounts: [{name: v, recursiveReadOnly: IfPossible}] |
                            |  | volumeMounts: [{name: v, recursiveReadOnly: Enabled}]    | PodFeatureUnsupported
                            | securityContext: {appArmorProfile: {type: RuntimeDefault}}  |  | AppArmor
            unconfined      | securityContext: {appArmorProfile: {type: RuntimeDefault}}  |  |
            localhost/tight |  |                                                          | AppArmor
            """)
    void what_the_node_cannot_give_is_refused(String annotation, String spec, String container, String reason) {
        assertThat(new Confinement(false, false)
                        .refusal(pod(annotation, spec, container))
                        .map(Failure::reason))
                .isEqualTo(Optional.ofNullable(reason));
    }

    @Test
    void a_containers_profile_and_label_go_before_the_pods() {
        Pod pod = pod(
                "runtime/default",
                "securityContext: {seLinuxOptions: {level: s0}}",
                "securityContext: {appArmorProfile: {type: Localhost, localhostProfile: tight}, seLinuxOptions: {type: spc_t}}");
        var container = pod.getSpec().getContainers().get(0);

        assertThat(Confinement.appArmorOf(pod, container).orElseThrow().getLocalhostRef())
                .isEqualTo("tight");
        assertThat(Confinement.seLinuxOf(pod, container).orElseThrow().getType())
                .isEqualTo("spc_t");
        assertThat(new Confinement(true, true).refusal(pod)).isEmpty();
        assertThat(new Confinement(true, true).warning(pod)).isEmpty();
        assertThat(new Confinement(true, false).warning(pod)).isPresent();
    }
}
