package org.nakhoda.controllers.serviceaccount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** It is noon on 22 November 2026. */
class LegacyTokenAgeTest {
    private static final String USED = "kubernetes.io/legacy-token-last-used";

    private static LegacyTokenAge step(String created, Map<String, String> labels) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withCreationTimestamp(created)
                .withLabels(labels)
                .endMetadata()
                .build();
        return LegacyTokenAge.of(secret, NOON);
    }

    @Test
    void aTokenThatIsYoungOrWasUsedWithinAYearStays() {
        assertThat(step("2025-11-23T12:00:00Z", Map.of())).isEqualTo(LegacyTokenAge.KEEP);
        assertThat(step("2020-01-01T00:00:00Z", Map.of(USED, "2025-11-22"))).isEqualTo(LegacyTokenAge.KEEP);
        assertThat(step("2020-01-01T00:00:00Z", Map.of(USED, "often"))).isEqualTo(LegacyTokenAge.KEEP);
    }

    @Test
    void anotherIsRefusedForAYearAndThenDeleted() {
        assertThat(step("2020-01-01T00:00:00Z", Map.of())).isEqualTo(LegacyTokenAge.INVALIDATE);
        assertThat(step("2020-01-01T00:00:00Z", Map.of(USED, "2025-11-21"))).isEqualTo(LegacyTokenAge.INVALIDATE);
        assertThat(step("2020-01-01T00:00:00Z", Map.of(LegacyTokenAge.INVALID_SINCE, "2025-11-22")))
                .isEqualTo(LegacyTokenAge.KEEP);
        assertThat(step("2020-01-01T00:00:00Z", Map.of(LegacyTokenAge.INVALID_SINCE, "2025-11-21")))
                .isEqualTo(LegacyTokenAge.DELETE);
    }

    @Test
    void noUseMeansNothingBeforeUsesWereNotedForAWholeYear() {
        assertThat(LegacyTokenAge.isTracked("2025-11-21", NOON)).isTrue();
        assertThat(LegacyTokenAge.isTracked("2025-11-22", NOON)).isFalse();
        assertThat(LegacyTokenAge.isTracked("yesterday", NOON)).isFalse();
        assertThat(LegacyTokenAge.isTracked(null, NOON)).isFalse();
    }

    @Test
    void aPodUsesSecretsInManyPlaces() {
        Map<String, Object> spec = Map.of(
                "imagePullSecrets",
                List.of(Map.of("name", "registry")),
                "containers",
                List.of(Map.of(
                        "name",
                        "web",
                        "env",
                        List.of(Map.of(
                                "name", "KEY", "valueFrom", Map.of("secretKeyRef", Map.of("name", "env", "key", "k")))),
                        "envFrom",
                        List.of(Map.of("secretRef", Map.of("name", "all"))))),
                "volumes",
                List.of(
                        Map.of("name", "a", "secret", Map.of("secretName", "plain")),
                        Map.of(
                                "name",
                                "b",
                                "projected",
                                Map.of("sources", List.of(Map.of("secret", Map.of("name", "projected"))))),
                        Map.of("name", "c", "csi", Map.of("nodePublishSecretRef", Map.of("name", "driver"))),
                        Map.of("name", "d", "configMap", Map.of("name", "none"))));

        assertThat(SecretsReferencedByPods.of(spec))
                .containsExactlyInAnyOrder("registry", "env", "all", "plain", "projected", "driver");
    }
}
