package org.nakhoda.node.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.client.pod.PodResourceRequirements;

class StaticPodSourceTest {
    private static final String TWO = """
            # for the Grüße
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name:\tweb
            spec:
              containers:
              - {name: a, image: i, resources: {limits: {cpu: 1, memory: 1Gi}}}
            ---
            {apiVersion: v1, kind: PodList, items: [{kind: Pod, metadata: {name: db}, spec: {containers: [{name: a, image: i}]}}]}
            ---
            """;

    private final StaticPodManifests manifests = new StaticPodManifests("n", ClientSerialization.lean());

    private List<Pod> read(byte[] content) {
        return manifests.pods(content, "file", "web.yaml");
    }

    @Test
    void aManifestIsCompletedAsTheApiServerWouldHaveDone() {
        Pod pod = read(TWO.getBytes(StandardCharsets.UTF_8)).get(0);

        assertThat(pod.getMetadata().getName()).isEqualTo("web-n");
        assertThat(pod.getSpec().getRestartPolicy()).isEqualTo("Always");
        assertThat(PodResourceRequirements.of(pod).qosClass()).isEqualTo(QosClass.GUARANTEED);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, true",
        "UTF-16LE, true",
        "UTF-16BE, true",
        "UTF-16LE, false",
        "UTF-16BE, false",
        "windows-1252, false"
    })
    void theyAreTheSamePodsHoweverTheFileIsSaved(String charset, boolean mark) {
        List<String> plain = read(TWO.getBytes(StandardCharsets.UTF_8)).stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();

        List<Pod> pods = read(((mark ? "\uFEFF" : "") + TWO.replace("\n", "\r\n")).getBytes(Charset.forName(charset)));

        assertThat(pods)
                .extracting(pod -> pod.getMetadata().getUid())
                .hasSize(2)
                .isEqualTo(plain);
    }

    @Test
    void aFaultIsToldWithItsLineInTheFile() {
        assertThatThrownBy(() -> read((TWO + "kind: Pod\nspec: a: b\n").getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("line 14");
        assertThatThrownBy(() -> read((TWO + "kind: Service\n").getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("line 12")
                .hasMessageContaining("not Pod");
    }

    @Test
    void aFileThatIsSavedWithAFaultKeepsItsPodsUntilItIsDeleted(@TempDir Path folder) throws IOException {
        Map<String, Pod> running = new HashMap<>();
        try (StaticPodSource pods = new StaticPodSource(
                folder,
                Optional.empty(),
                "n",
                ClientSerialization.lean(),
                pod -> running.put(pod.getMetadata().getUid(), pod),
                running::remove)) {
            Path file = Files.writeString(folder.resolve("two.yaml"), TWO);
            Files.writeString(folder.resolve("copy.yaml"), TWO);
            Files.writeString(folder.resolve(".hidden.yaml"), TWO.replace("web", "hidden"));
            pods.update();
            assertThat(running).hasSize(2);

            Files.delete(folder.resolve("copy.yaml"));
            Files.writeString(file, TWO + "[");
            pods.update();
            assertThat(running).hasSize(2);

            Files.delete(file);
            pods.update();
            assertThat(running).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"../web, shop, a, v", "web, ../shop, a, v", "web, shop, .., v", "web, shop, a, ../v"})
    void aNameThatWouldLeaveItsDirectoryIsRejected(String name, String namespace, String container, String volume) {
        String manifest =
                "{kind: Pod, metadata: {name: %s, namespace: %s}, spec: {containers: [{name: %s, image: i}], volumes: [{name: %s}]}}"
                        .formatted(name, namespace, container, volume);

        assertThatThrownBy(() -> read(manifest.getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("cannot be the name of a directory");
    }
}
