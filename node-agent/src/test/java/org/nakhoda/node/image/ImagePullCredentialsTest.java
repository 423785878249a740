package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.spec.PodFixtures;

class ImagePullCredentialsTest {
    @ParameterizedTest
    @ValueSource(strings = {"{\"auths\": hunter2}", "{\"auths\": {\"r.example\": {\"auth\": \"hunter2!\"}}}"})
    void a_malformed_docker_configuration_is_reported_without_its_content(String content, @TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("config.json"), content);
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName("pull")
                .endMetadata()
                .addToData(".dockerconfigjson", Base64.getEncoder().encodeToString(Files.readAllBytes(file)))
                .build();
        ReferencedObjects objects = (ReferencedObjects) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReferencedObjects.class},
                (self, method, arguments) -> Optional.of(secret));
        ImagePullCredentials credentials = new ImagePullCredentials(
                objects,
                List.of(folder.resolve("missing.json"), file),
                new CredentialProviders(PodFixtures.DEFAULTS.images(), null, InstantSource.system()));
        Pod pod = PodFixtures.pod(PodFixtures.container("a"));
        pod.getSpec().setImagePullSecrets(List.of(new LocalObjectReference("pull")));
        List<String> reported = new ArrayList<>();

        credentials.all(pod, "r.example/i", credentials.of(pod, "r.example/i", reported::add), reported::add);

        assertThat(reported)
                .containsExactly("pull", "the node's " + file + " is not a valid Docker configuration file");
    }
}
