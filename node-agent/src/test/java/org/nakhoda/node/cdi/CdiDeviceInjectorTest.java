package org.nakhoda.node.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.resourcemanager.ContainerEdits;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.spec.RandomText;

class CdiDeviceInjectorTest {
    private static final String SPEC = """
            kind: example.com/gpu
            containerEdits: {env: [VENDOR=example], mounts: [{hostPath: /proc, containerPath: /lib/gpu, options: [ro, bind]}]}
            devices:
            - {name: plain, containerEdits: {env: [GPU=a=1], deviceNodes: [{path: /dev/gpu, hostPath: /dev/null, major: 1, minor: 3}], additionalGids: [0, 44]}}
            - {name: hooked, containerEdits: {hooks: [{hookName: createContainer, path: /bin/true}]}}
            - {name: numbered, containerEdits: {deviceNodes: [{path: /dev/null, major: 1, minor: 5}]}}
            - {name: guarded, containerEdits: {mounts: [{hostPath: /proc, containerPath: /p, options: [nosuid]}]}}
            - {name: absent, containerEdits: {mounts: [{hostPath: /no/such/folder, containerPath: /p}]}}
            """;

    @TempDir
    Path folder;

    private final ContainerConfig.Builder config = ContainerConfig.newBuilder();

    private void equip(boolean runtimeDoes) throws IOException, ResourceAllocationException {
        Files.writeString(folder.resolve("gpu.yaml"), SPEC);
        Files.writeString(folder.resolve("broken.yaml"), "{[");
        new CdiDeviceInjector(() -> runtimeDoes, List.of(folder.resolve("none"), folder)).equip(null, null, config);
    }

    @Test
    void what_cri_can_say_is_put_into_the_container_unless_the_runtime_does_it() throws Exception {
        config.putAnnotations("cdi.k8s.io/gpu", "example.com/gpu=plain");
        ContainerEdits.offerVariable(config, "GPU", "own");
        ContainerConfig before = config.build();

        equip(true);
        assertThat(config.build()).isEqualTo(before);

        equip(false);
        ContainerConfig.Builder expected = ContainerConfig.newBuilder();
        ContainerEdits.offerVariable(expected, "VENDOR", "example");
        ContainerEdits.offerVariable(expected, "GPU", "a=1");
        expected.addMountsBuilder()
                .setHostPath("/proc")
                .setContainerPath("/lib/gpu")
                .setReadonly(true);
        expected.addDevicesBuilder()
                .setHostPath("/dev/null")
                .setContainerPath("/dev/gpu")
                .setPermissions("rwm");
        expected.getLinuxBuilder().getSecurityContextBuilder().addSupplementalGroups(44);
        assertThat(config.build()).isEqualTo(expected.build());
    }

    @ParameterizedTest
    @CsvSource({
        "hooked, needs hooks",
        "numbered, a different minor",
        "guarded, nosuid",
        "absent, does not exist on the node",
        "other, broken.yaml"
    })
    void a_container_is_not_made_with_less(String device, String why) {
        ContainerEdits.offerCdiDevice(config, "example.com/gpu=" + device);

        assertThatThrownBy(() -> equip(false))
                .isInstanceOf(ResourceAllocationException.class)
                .hasMessageContainingAll(device, why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containerd | 1.6.20~ds1 | {}                   | false
            containerd | v1.7.27    | {"enableCDI": false} | false
            containerd | v1.7.27    | {"enableCDI": true}  | true
            containerd | v2.2.0     | {}                   | true
            cri-o      | 1.36.0     | {}                   | true
            another    | 9.0.0      | {}                   | false
            """)
    void only_runtimes_that_are_known_for_it_are_relied_on(
            String runtime, String release, String config, boolean does) {
        assertThat(RuntimeCdiSupport.of(runtime, release, config)).isEqualTo(does);
    }

    @Test
    void only_the_exact_name_of_a_device_finds_it() throws Exception {
        Files.writeString(
                folder.resolve("gpu.yaml"),
                "{kind: example.com/gpu, devices: [{name: a, containerEdits: {env: [A=1]}}]}");
        CdiSpecs files = new CdiSpecs(List.of(folder));

        RandomText.forAll(ResourceAllocationException.class, text -> {
            String extra = text.next();
            files.of("example.com/gpu=a" + extra);

            assertThat(extra).isEmpty();
        });
    }
}
