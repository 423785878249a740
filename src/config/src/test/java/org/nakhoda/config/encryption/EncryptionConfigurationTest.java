package org.nakhoda.config.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.meta.GroupResource;

class EncryptionConfigurationTest {
    private static final String SECRET = "MDEyMzQ1Njc4OWFiY2RlZg==";

    private static EncryptionConfiguration parse(String resources) {
        String head = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n";
        return EncryptionConfiguration.parse(head + resources.replace("SECRET", SECRET), "keys.yaml");
    }

    @ParameterizedTest
    @CsvSource({
        "'', events, plain",
        "'', secrets, first",
        "example.org, ships, first",
        "'', pods, group",
        "apps, deployments, group",
        "example.org, secrets, rest"
    })
    void the_first_key_of_the_first_entry_that_covers_a_resource_writes(String group, String resource, String name) {
        EncryptionConfiguration configuration = parse("""
                - resources: [events]
                  providers: [identity: {}, aescbc: {keys: [{name: reads, secret: SECRET}]}]
                - resources: [secrets, ships.example.org]
                  providers: [aesgcm: {keys: [{name: first, secret: SECRET}, {name: second, secret: SECRET}]}]
                - resources: [secrets, '*.', '*.apps']
                  providers: [aescbc: {keys: [{name: group, secret: SECRET}]}]
                - resources: ['*.*']
                  providers: [aescbc: {keys: [{name: rest, secret: SECRET}]}]
                """);

        assertThat(configuration
                        .writing(new GroupResource(group, resource))
                        .map(KeyId::name)
                        .orElse("plain"))
                .isEqualTo(name);
        assertThat(configuration.writingKeys()).extracting(KeyId::name).containsOnly("first", "group", "rest");
    }

    @Test
    void all_faults_are_told_at_once_by_their_fields() {
        assertThatThrownBy(() -> parse("""
                - resources: [Secrets, '*', 'secrets.*', events.events.k8s.io, '*.apps', deployments.apps]
                  providers:
                  - kms: {name: vault, endpoint: /run/kms.sock, timeout: 0s}
                  - secretbox: {keys: [{name: a, secret: SECRET}, {secret: '!SECRET'}, {name: c, secret:SECRET}]}
                  - {identity: {}, aesgcm: {}}
                  - aescbc: {key: []}
                - resources: secrets
                """))
                .isInstanceOf(EncryptionException.class)
                .hasMessageContainingAll(
                        "keys.yaml",
                        "resources[0].resources[0]: must be lowercase",
                        "resources[0].resources[1]:",
                        "resources[0].resources[2]:",
                        "resources[3]: these are stored in the core group",
                        "resources[5]: deployments.apps has no effect after *.apps",
                        "providers[0].kms.apiVersion: must be v2",
                        "kms.endpoint:",
                        "kms.timeout:",
                        "secretbox.keys[0].secret: has 16 bytes instead of 32",
                        "keys[1].name:",
                        "keys[1].secret: is not valid base64",
                        "keys[2]: a field is unknown",
                        "providers[2]: must have exactly one of",
                        "aescbc: the field key is unknown",
                        "resources[1].providers: must be a list",
                        "resources[1].resources: must be a list")
                .hasMessageNotContaining(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "7", "kind: Policy"})
    void another_document_is_refused(String text) {
        assertThatThrownBy(() -> EncryptionConfiguration.parse(text, "keys.yaml"))
                .hasMessageContaining("kind: must be EncryptionConfiguration");
    }

    @Test
    void broken_yaml_is_not_quoted() {
        assertThatThrownBy(() -> parse("- secret: 'SECRET"))
                .hasMessageContaining("line 4")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void another_secret_under_a_needed_name_is_told_from_a_missing_key() {
        EncryptionConfiguration here =
                parse("- {resources: [secrets], providers: [aesgcm: {keys: [{name: a, secret: SECRET}]}]}");

        assertThat(here.lack(here.keys(), "it")).isEmpty();
        assertThat(here.lack(Set.of(new KeyId("aesgcm", "a", "00")), "it").orElseThrow())
                .contains("a different secret");
        assertThat(here.lack(Set.of(new KeyId("aesgcm", "b", "00")), "it").orElseThrow())
                .contains("no such key");
    }
}
