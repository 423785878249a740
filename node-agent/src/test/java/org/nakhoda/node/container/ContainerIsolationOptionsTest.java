package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.node.cri.v1.StatusResponse;
import org.nakhoda.node.cri.v1.VersionResponse;
import org.nakhoda.node.runtime.RuntimeHandlerCapabilities;
import org.nakhoda.node.status.PodStatusInputs.Failure;

class ContainerIsolationOptionsTest {
    private static Pod pod(String annotation, String spec, String container) {
        String annotations =
                annotation == null ? "" : "container.apparmor.security.beta.kubernetes.io/c: " + annotation;
        String yaml = "{metadata: {annotations: {%s}}, spec: {containers: [{name: c, %s}], %s}}"
                .formatted(annotations, Objects.toString(container, ""), Objects.toString(spec, ""));
        return ClientSerialization.lean().unmarshal(Yaml.parse(yaml).toString(), Pod.class);
    }

    private static RuntimeHandlerCapabilities silent(String runtime, String release) {
        return RuntimeHandlerCapabilities.of(
                VersionResponse.newBuilder()
                        .setRuntimeName(runtime)
                        .setRuntimeVersion(release)
                        .build(),
                StatusResponse.getDefaultInstance(),
                "");
    }

    private static ContainerIsolationOptions confinement(boolean appArmor, boolean seLinux) {
        return new ContainerIsolationOptions(
                appArmor,
                seLinux,
                new Sysctls(List.of("kernel.msg*")),
                pod -> Optional.of(silent("containerd", "1.6.20~ds1")));
    }

    @ParameterizedTest
    @CsvSource({
        "containerd, v2.0.7, false, false",
        "containerd, v2.1.0, true, false",
        "containerd, 2.10.1+unknown, true, true",
        "cri-o, 1.30.4, false, false",
        "cri-o, 1.33.0, true, true",
        "docker, 28.1.0, false, false"
    })
    void image_volumes_go_by_the_runtimes_release(String runtime, String release, boolean whole, boolean part) {
        assertThat(silent(runtime, release).imageVolumes()).isEqualTo(whole);
        assertThat(silent(runtime, release).imageSubPaths()).isEqualTo(part);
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
                            | securityContext: {sysctls: [{name: net/ipv4/tcp_rmem}]}     |  |
                            | securityContext: {sysctls: [{name: kernel.msgmax}]}         |  |
                            | securityContext: {sysctls: [{name: kernel.shmall}]}         |  | SysctlForbidden
                            | hostIPC: true, securityContext: {sysctls: [{name: kernel.msgmax}]}         |  | SysctlForbidden
                            | hostNetwork: true, securityContext: {sysctls: [{name: net.ipv4.tcp_rmem}]} |  | SysctlForbidden
                            | volumes: [{name: v, image: {reference: a}}] | volumeMounts: [{name: v}] | PodFeatureUnsupported
            unconfined      | securityContext: {appArmorProfile: {type: RuntimeDefault}}  |  |
            localhost/tight |  |                                                          | AppArmor
            """)
    void what_the_node_cannot_give_is_refused(String annotation, String spec, String container, String reason) {
        assertThat(confinement(false, false)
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

        assertThat(ContainerIsolationOptions.appArmorOf(pod, container)
                        .orElseThrow()
                        .getLocalhostRef())
                .isEqualTo("tight");
        assertThat(ContainerIsolationOptions.seLinuxOf(pod, container)
                        .orElseThrow()
                        .getType())
                .isEqualTo("spc_t");
        assertThat(confinement(true, true).refusal(pod)).isEmpty();
        assertThat(confinement(true, true).warning(pod)).isEmpty();
        assertThat(confinement(true, false).warning(pod)).isPresent();
    }
}
