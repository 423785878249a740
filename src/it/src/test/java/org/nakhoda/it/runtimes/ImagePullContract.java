package org.nakhoda.it.runtimes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.cluster.TestRegistry;
import tools.jackson.databind.JsonNode;

/** Where a node has its images from, and who may use them: the same on each containerd. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ImagePullContract {
    static final String[] NOT_PULLED = {"ErrImagePull", "ImagePullBackOff"};

    RegistryTestCluster stage;
    final List<String> options = new ArrayList<>();

    abstract TestCluster prepare();

    @BeforeAll
    void aNodeWithRegistries() throws IOException {
        stage = new RegistryTestCluster(prepare());
        stage.startRegistries();
        Path archives = Files.createDirectories(stage.folder.resolve("archives"));
        Files.move(stage.archive("plain"), archives.resolve("plain.tar"));
        stage.onNode("gzip < " + stage.archive("packed") + " > " + archives + "/packed.tar.gz");
        String open = "https://" + stage.open.host();
        options.addAll(List.of(
                "--registry-ca-file=" + stage.folder.resolve("ca.crt"),
                "--registry-mirrors=mirrored.test=https://" + RegistryTestCluster.ADDRESS + ":1,mirrored.test=" + open
                        + ",*=" + open + "/v2/cache",
                "--registry-proxy=http://" + WebProxy.LOGIN + "@" + RegistryTestCluster.ADDRESS + ":" + WebProxy.PORT,
                "--registry-no-proxy=" + RegistryTestCluster.ADDRESS,
                "--image-archives=" + archives,
                "--image-pulls=2",
                "--image-credential-provider-config=" + providers(),
                "--image-credential-provider-bin-dir=" + stage.folder,
                "--allowed-unsafe-sysctls=kernel.msg*"));
        stage.up(options);
    }

    /** Both note what they are asked, and answer with ann's password. */
    private Path providers() throws IOException {
        for (String name : List.of("of-node", "of-account")) {
            Path program = Files.writeString(stage.folder.resolve(name), """
                    #!/bin/sh
                    cat >> $0.asked
                    printf '{"apiVersion": "credentialprovider.kubelet.k8s.io/v1", "kind": "CredentialProviderResponse",
                      "cacheKeyType": "Registry", "auth": {"%s": {"username": "%%s", "password": "%%s"}}}' $1 $WORD
                    """.formatted(stage.closed.host()));
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
        String common =
                "apiVersion: credentialprovider.kubelet.k8s.io/v1, defaultCacheDuration: 1h, args: [ann], env: [{name: WORD, value: "
                        + TestRegistry.PASSWORD + "}]";
        return Files.writeString(stage.folder.resolve("providers.yaml"), """
                apiVersion: kubelet.config.k8s.io/v1
                kind: CredentialProviderConfig
                providers:
                - {name: of-node, matchImages: ["%1$s/provided"], %2$s}
                - {name: of-account, matchImages: ["%1$s/federated"], %2$s, tokenAttributes: {serviceAccountTokenAudience: registry,
                   cacheType: ServiceAccount, requireServiceAccount: true, requiredServiceAccountAnnotationKeys: [example.com/role]}}
                """.formatted(stage.closed.host(), common));
    }

    @AfterEach
    void itsPodsGo() {
        stage.kubectl.call("delete pods --all --wait=false");
    }

    @AfterAll
    void itGoes() throws Exception {
        if (stage != null) {
            stage.close();
        }
    }

    void secret(String name, String user, String password) {
        stage.kubectl.ok(
                "create secret docker-registry %s --docker-server=%s --docker-username=%s --docker-password=%s",
                name, stage.closed.host(), user, password);
    }

    @Test
    void images_come_from_mirrors_through_the_proxy_and_out_of_archives_also_after_containerd_was_killed()
            throws IOException {
        List.of("team/app", "cache/library", "far").forEach(repository -> stage.push(stage.open, repository));
        stage.kill("containerd");

        stage.pod("mirrored", "mirrored.test/team/app:1", "", "");
        stage.pod("cached", "anywhere.test/library:1", "", "");
        stage.pod("proxied", "far.registry.test/far:1", "", "");
        stage.pod("plain", "archived.test/plain:1", "imagePullPolicy: Never", "");
        stage.pod("packed", "archived.test/packed:1", "imagePullPolicy: Never", "");

        stage.runs("mirrored", "cached", "proxied", "plain", "packed");
        assertThat(stage.in("cached", "cat /about/name")).isEqualTo("cache/library");
        assertThat(Files.readAllLines(stage.cluster.data().resolve("containerd/archived-images")))
                .containsExactly("archived.test/packed:1", "archived.test/plain:1");
    }

    @Test
    void an_image_that_was_pulled_with_a_secret_is_for_those_who_have_one_also_after_the_agent_was_killed() {
        String image = stage.push(stage.closed, "team/private");
        secret("wrong", "ann", "guessed");
        secret("anns", "ann", TestRegistry.PASSWORD);
        secret("copy", "ann", TestRegistry.PASSWORD);
        secret("bobs", "bob", TestRegistry.PASSWORD);
        stage.pod("owner", image, "", "imagePullSecrets: [{name: missing}, {name: wrong}, {name: anns}]");
        stage.runs("owner");
        eventually(() -> assertThat(stage.events("owner"))
                .contains("image pull secrets (missing)", "Pulling image", "Successfully pulled"));

        stage.kill("node");
        stage.pod("stranger", image, "", "");
        stage.pod("mistaken", image, "", "imagePullSecrets: [{name: wrong}]");
        stage.pod("offline", image, "imagePullPolicy: Never", "");
        stage.pod("twin", image, "imagePullPolicy: Never", "imagePullSecrets: [{name: copy}]");
        stage.pod("colleague", image, "", "imagePullSecrets: [{name: bobs}]");

        stage.runs("twin", "colleague");
        stage.waits("stranger", NOT_PULLED);
        stage.waits("mistaken", NOT_PULLED);
        stage.waits("offline", "ErrImageNeverPull");
        eventually(() -> assertThat(stage.events("colleague")).contains("Successfully pulled"));
    }

    @Test
    void what_the_nodes_own_file_and_providers_open_is_everybodys() throws IOException {
        Path kubelet = Files.createDirectories(stage.cluster.data().resolve("node/kubelet"));
        Files.writeString(kubelet.resolve("config.json"), """
                {"auths": {"https://%s/filed": {"username": "bob", "password": "%s"}}}""".formatted(stage.closed.host(), TestRegistry.PASSWORD));
        String filed = stage.push(stage.closed, "filed/app");
        stage.pod("filed", filed, "", "");
        stage.pod("first", stage.push(stage.closed, "provided/one"), "", "");
        stage.runs("filed", "first");

        Files.delete(kubelet.resolve("config.json"));
        stage.pod("later", filed, "", "");
        stage.pod("second", stage.push(stage.closed, "provided/two"), "", "");

        stage.runs("later", "second");
        assertThat(Files.readAllLines(stage.folder.resolve("of-node.asked")))
                .as("the answer holds for the registry")
                .singleElement()
                .asString()
                .contains("provided/one")
                .doesNotContain("Token");
    }

    @Test
    void a_provider_gets_a_token_of_the_pods_account_and_the_image_is_that_accounts() throws IOException {
        stage.kubectl.apply("""
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: builder, annotations: {example.com/role: reader, other: a}}}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: registry-audience},
                 rules: [{verbs: [request-serviceaccounts-token-audience], apiGroups: [""], resources: [registry]}]}
                """);
        stage.kubectl.ok(
                "create clusterrolebinding registry-audience --clusterrole=registry-audience --group=system:nodes");
        String image = stage.push(stage.closed, "federated/app");
        stage.pod("builder", image, "", "serviceAccountName: builder");
        stage.runs("builder");
        stage.pod("same", image, "imagePullPolicy: Never", "serviceAccountName: builder");
        stage.pod("other", image, "", "");

        stage.runs("same");
        eventually(() -> assertThat(stage.events("other")).contains("default lacks the annotation example.com/role"));
        JsonNode asked = Json.parse(Files.readString(stage.folder.resolve("of-account.asked")));
        assertThat(asked.path("serviceAccountAnnotations")).hasToString("{\"example.com/role\":\"reader\"}");
        String review =
                "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {audiences: [registry], token: "
                        + asked.path("serviceAccountToken") + "}}";
        assertThat(stage.kubectl
                        .withInput("---\n" + review, "create", "-f", "-", "-o", "jsonpath={.status.user.username}")
                        .orFail())
                .isEqualTo("system:serviceaccount:default:builder");
    }

    @Test
    void pulls_beyond_the_limit_wait_and_one_that_nobody_wants_any_more_gives_way() throws IOException {
        List.of("one", "two").forEach(repository -> stage.push(stage.open, repository));
        String near = stage.push(stage.open, "three");
        Files.createFile(stage.hold());
        try {
            for (String name : List.of("one", "two")) {
                stage.pod(name, name + ".registry.test/" + name + ":1", "", "");
                eventually(() -> assertThat(stage.events(name)).contains("Pulling image"));
            }
            stage.pod("three", near, "", "");
            eventually(() -> assertThat(stage.events("three")).contains("Waiting for other pulls"));
            assertThat(stage.events("three")).doesNotContain("Pulling image");

            stage.kubectl.ok("delete pod one");

            stage.runs("three");
            stage.waits("two", "ContainerCreating");
        } finally {
            Files.delete(stage.hold());
        }
        stage.runs("two");
    }
}
