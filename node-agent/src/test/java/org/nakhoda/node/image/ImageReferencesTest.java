package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageReferencesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "busybox,                         docker.io,      docker.io/library/busybox,      Always",
        "busybox:1.36,                    docker.io,      docker.io/library/busybox,      IfNotPresent",
        "docker.io/busybox,               docker.io,      docker.io/library/busybox,      Always",
        "team/app:latest,                 docker.io,      docker.io/team/app,             Always",
        "localhost/app,                   localhost,      localhost/app,                  Always",
        "reg.example.org:5000/a/b:v1,     reg.example.org:5000, reg.example.org:5000/a/b, IfNotPresent",
        "reg.example.org:5000/a/b,        reg.example.org:5000, reg.example.org:5000/a/b, Always",
        "app@sha256:0123,                 docker.io,      docker.io/library/app,          IfNotPresent",
    })
    void anImagesNameTellsItsRegistryAndItsDefaultPolicy(
            String image, String registry, String repository, String policy) {
        assertThat(ImageReferences.registry(image)).isEqualTo(registry);
        assertThat(ImageReferences.repository(image)).isEqualTo(repository);
        assertThat(ImageReferences.defaultPolicy(image)).isEqualTo(policy);
    }

    @ParameterizedTest(name = "credentials for {0} fit {1}: {2}")
    @CsvSource({
        "reg.example.org,             reg.example.org/a/b,  true",
        "reg.example.org/a,           reg.example.org/a/b,  true",
        "reg.example.org/a/,          reg.example.org/ab,   false",
        "reg.example.org,             reg.example.org:5000/a, false",
        "reg.example.*,               reg.example.org:5000/a, false",
        "*.dkr.*.example.org,         7.dkr.eu.example.org/a, true",
        "app-*.example.org/a,         app-1.example.org/b,  false",
        "*.example.org,               a.b.example.org/a,    false",
        "reg.example.org,             reg.example.org.uk/a, false",
        "*.example.org,               reg.example.org/a,    true",
        "*.example.org,               example.org/a,        false",
        "https://index.docker.io/v1/, docker.io/library/a,  true",
        "other.org,                   reg.example.org/a,    false",
    })
    void credentialsAreForARegistryOrAPartOfIt(String key, String repository, boolean fit) {
        assertThat(DockerKeyring.covers(key, repository)).isEqualTo(fit);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_pull_secret_with_many_stars_is_matched_without_backtracking() {
        String key = "*a".repeat(30) + "*b.example";

        assertThat(DockerKeyring.covers(key, "a".repeat(60) + ".example/app")).isFalse();
        assertThat(DockerKeyring.covers(key, "a".repeat(60) + "b.example/app")).isTrue();
        assertThat(DockerKeyring.covers("ab*ba.example", "aba.example/app")).isFalse();
        assertThat(ImageReferences.isName("a".repeat(2000))).isFalse();
    }
}
