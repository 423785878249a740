package org.nakhoda.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cri.v1.Image;

class ImagePullAuthorizationRecordsTest {
    private static final String NAME = "example.org/app:1";
    private static final Image APP = image("sha256:aa", NAME);

    @TempDir
    Path folder;

    private static Image image(String id, String... tags) {
        return Image.newBuilder().setId(id).addAllRepoTags(List.of(tags)).build();
    }

    /** As a new agent finds them. */
    private ImagePullAuthorizationRecords records(Map<String, String> settings) {
        Map<String, String> all =
                new HashMap<>(Map.of("data-dir", "/data", "node-name", "n", "node-address", "127.0.0.1"));
        all.putAll(settings);
        return new ImagePullAuthorizationRecords(
                folder.resolve("pulls.json"), Settings.of(all).node().images());
    }

    private ImagePullAuthorizationRecords records() {
        return records(Map.of());
    }

    private static void pull(ImagePullAuthorizationRecords records, Optional<Image> before, Image after, String proof)
            throws IOException {
        records.begin(NAME, before);
        records.succeeded(NAME, after, Set.of(proof));
        records.end(NAME);
        records.tidy(() -> List.of(after));
    }

    @Test
    void an_image_that_the_runtime_has_named_otherwise_is_not_open_under_that_name() throws IOException {
        Image renamed = image("sha256:aa", "example.com/app:1");
        pull(records(), Optional.empty(), renamed, "ann");

        assertThat(records().mayUse(NAME, renamed, () -> Set.of("ann"))).isTrue();
        assertThat(records().mayUse("example.com/app:1", renamed, Set::of)).isFalse();
    }

    @Test
    void a_pulled_image_is_for_those_with_its_proof_under_its_name_and_for_nobody_by_its_id() throws IOException {
        pull(records(), Optional.empty(), APP, "ann");

        assertThat(records().mayUse(NAME, APP, () -> Set.of("bob", "ann"))).isTrue();
        assertThat(records().mayUse(NAME, APP, () -> Set.of("bob"))).isFalse();
        assertThat(records().mayUse("sha256:aa", APP, Set::of)).isFalse();
        assertThat(records(Map.of("image-verification", "NeverVerify")).mayUse(NAME, APP, Set::of))
                .isTrue();
    }

    @Test
    void what_a_pull_has_left_whose_agent_died_is_nobodys_and_the_version_before_it_stays_everybodys()
            throws IOException {
        Image older = image("sha256:00", "example.org/app:0");
        records().begin(NAME, Optional.empty());

        assertThat(records().mayUse(NAME, APP, Set::of)).isFalse();
        assertThat(records().mayUse("example.org/app:0", older, Set::of)).isTrue();
        records().tidy(() -> List.of(APP, older));
        assertThat(records().mayUse(NAME, APP, Set::of)).isFalse();
        assertThat(records().mayUse("example.org/app:0", older, Set::of)).isTrue();
    }

    @Test
    void a_preloaded_image_stays_everybodys_when_somebody_pulls_the_same_by_this_or_another_name() throws IOException {
        pull(records(), Optional.of(APP), APP, "ann");
        Image both = image("sha256:bb", "localhost/nakhoda/demo:1", NAME);
        assertThat(records().mayUse(NAME, APP, Set::of)).isTrue();

        pull(records(), Optional.of(APP), both, "ann");

        assertThat(records().mayUse("localhost/nakhoda/demo:1", both, Set::of)).isTrue();
        assertThat(records().mayUse(NAME, both, Set::of)).isFalse();
    }

    @Test
    void stricter_policies_trust_only_the_listed_preloaded_images_or_none() throws IOException {
        ImagePullAuthorizationRecords listed = records(Map.of(
                "image-verification", "NeverVerifyAllowlistedImages", "image-verification-allowlist", "example.org/*"));
        ImagePullAuthorizationRecords always = records(Map.of("image-verification", "AlwaysVerify"));

        assertThat(listed.mayUse(NAME, APP, Set::of)).isTrue();
        assertThat(listed.mayUse("busybox", image("sha256:bb", "docker.io/library/busybox:latest"), Set::of))
                .isFalse();
        assertThat(always.mayUse(NAME, APP, Set::of)).isFalse();
        pull(always, Optional.of(APP), APP, RegistryCredential.EVERYBODY);
        assertThat(always.mayUse(NAME, APP, Set::of)).isTrue();
    }

    @Test
    void the_record_of_an_image_that_is_gone_goes_too() throws IOException {
        pull(records(), Optional.empty(), APP, "ann");

        records().tidy(List::of);

        assertThat(folder.resolve("pulls.json")).content().doesNotContain("sha256:aa", NAME);
    }

    @Test
    void a_damaged_file_opens_nothing() throws IOException {
        Files.writeString(folder.resolve("pulls.json"), "{\"pul");
        records().tidy(() -> List.of(APP));

        assertThat(records().mayUse(NAME, APP, Set::of)).isFalse();
        assertThat(records()
                        .mayUse("localhost/nakhoda/demo:1", image("sha256:bb", "localhost/nakhoda/demo:1"), Set::of))
                .isTrue();
    }
}
