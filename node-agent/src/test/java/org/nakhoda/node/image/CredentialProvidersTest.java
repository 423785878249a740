package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.Settings;

class CredentialProvidersTest {
    private static final String VERSION = "credentialprovider.kubelet.k8s.io/v1";
    private static final String ENTRY =
            "{name: p, matchImages: ['*.example.org'], defaultCacheDuration: 10m, apiVersion: " + VERSION + "}";

    @TempDir
    Path folder;

    private final List<String> faults = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    private CredentialProviders providers(String entries, String script) throws IOException {
        assertThat(Files.writeString(folder.resolve("p"), "#!/bin/sh\ncat >> $0.asked\n" + script)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        Files.writeString(
                folder.resolve("config.yaml"), "{kind: CredentialProviderConfig, providers: [" + entries + "]}");
        Settings settings = Settings.of(Map.of(
                "data-dir",
                "/data",
                "node-name",
                "n",
                "node-address",
                "127.0.0.1",
                "image-credential-provider-config",
                folder.toString(),
                "image-credential-provider-bin-dir",
                folder.toString()));
        return new CredentialProviders(settings.node().images(), null, () -> now);
    }

    private List<RegistryCredential> ask(CredentialProviders providers, String image) throws InterruptedException {
        DockerKeyring keyring = new DockerKeyring();
        providers.addTo(keyring, null, image, Optional.empty(), faults::add);
        return keyring.lookUp(image);
    }

    @ParameterizedTest
    @CsvSource({"Image, 10m, 4", "Registry, 10m, 3", "Global, 10m, 2", "Global, 1h, 1", "Global, 0s, 5"})
    void an_answer_is_kept_as_widely_and_as_long_as_it_says(String type, String duration, int calls) throws Exception {
        CredentialProviders providers = providers(ENTRY, """
                echo '{"kind": "CredentialProviderResponse", "apiVersion": "%s", "cacheKeyType": "%s", "cacheDuration": "%s",
                  "auth": {"*.example.org": {"username": "ann", "password": "p"}}}'""".formatted(VERSION, type, duration));

        for (String image : List.of("a.example.org/x:1", "a.example.org/x:2", "a.example.org/y", "b.example.org/x")) {
            assertThat(ask(providers, image)).singleElement().hasToString("login of ann");
        }
        assertThat(ask(providers, "elsewhere.test/x")).isEmpty();
        now = now.plusSeconds(601);
        ask(providers, "a.example.org/x:1");

        assertThat(Files.readAllLines(folder.resolve("p.asked"))).hasSize(calls);
    }

    @ParameterizedTest
    @CsvSource({"echo hunter2; exit 4, exit code 4", "echo hunter2, not a CredentialProviderResponse"})
    void a_failure_is_told_without_what_the_program_printed(String script, String fault) throws Exception {
        assertThat(ask(providers(ENTRY, script), "a.example.org/x")).isEmpty();

        assertThat(faults)
                .singleElement()
                .asString()
                .contains("provider p", fault)
                .doesNotContain("hunter2");
    }

    @Test
    void all_faults_of_the_configuration_are_named_at_once() {
        assertThatIOException()
                .isThrownBy(() -> providers(
                        ENTRY + "," + ENTRY + ", {name: ../q, defaultCacheDuration: 10, tokenAttributes: {}}", ""))
                .withMessageContainingAll(
                        "is a duplicate",
                        "is not an executable",
                        "matchImages",
                        "apiVersion",
                        "defaultCacheDuration",
                        "tokenAttributes");
    }
}
