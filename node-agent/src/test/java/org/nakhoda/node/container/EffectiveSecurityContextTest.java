package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.Int64Value;
import org.nakhoda.node.cri.v1.SecurityProfile;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.spec.RandomText;

class EffectiveSecurityContextTest {
    @ParameterizedTest
    @CsvSource({
        "false, , false, Unconfined",
        "true, , false, RuntimeDefault",
        "true, , true, Unconfined",
        "true, Unconfined, false, Unconfined",
        "true, Localhost, false, Localhost",
        "false, RuntimeDefault, false, RuntimeDefault"
    })
    void the_nodes_default_of_seccomp_is_for_those_that_name_no_profile(
            boolean byDefault, String named, boolean privileged, String given, @TempDir Path folder)
            throws IOException {
        EffectiveSecurityContext contexts = new EffectiveSecurityContext(
                List.of(folder), byDefault, new UserNamespaceAllocator(folder.resolve("users"), folder));

        assertThat(contexts.seccomp(named == null ? null : new SeccompProfile("own.json", named), privileged)
                        .getProfileType())
                .hasToString(given);
    }

    @Test
    void a_local_seccomp_profile_is_a_file_below_the_nodes_directory(@TempDir Path folder) throws Exception {
        EffectiveSecurityContext contexts = new EffectiveSecurityContext(
                List.of(folder), false, new UserNamespaceAllocator(folder.resolve("users"), folder));

        RandomText.forAll(IllegalArgumentException.class, text -> {
            SecurityProfile profile = contexts.seccomp(new SeccompProfile(text.next(), "Localhost"), false);

            assertThat(profile.getProfileType()).isEqualTo(SecurityProfile.ProfileType.Localhost);
            assertThat(Path.of(profile.getLocalhostRef()).normalize().toString())
                    .startsWith(folder + "/");
        });
        assertThatThrownBy(() -> contexts.seccomp(new SeccompProfile("", "Localhost"), false))
                .hasMessageContaining("localhostProfile");
    }

    @Test
    void a_local_seccomp_profile_is_taken_from_the_first_directory_that_has_it(@TempDir Path folder) throws Exception {
        Path second = Files.createDirectory(folder.resolve("second"));
        Path profile = Files.createFile(second.resolve("audit.json"));
        EffectiveSecurityContext contexts = new EffectiveSecurityContext(
                List.of(folder.resolve("first"), second),
                false,
                new UserNamespaceAllocator(folder.resolve("users"), folder));

        assertThat(contexts.seccomp(new SeccompProfile("audit.json", "Localhost"), false)
                        .getLocalhostRef())
                .isEqualTo(profile.toString());
    }

    @Test
    void a_container_runs_as_its_images_user_and_never_as_root_by_default(@TempDir Path folder) throws Exception {
        EffectiveSecurityContext contexts = new EffectiveSecurityContext(
                List.of(folder), false, new UserNamespaceAllocator(folder.resolve("users"), folder));
        Container container = PodFixtures.container("a");
        Image image = Image.newBuilder()
                .setUid(Int64Value.newBuilder().setValue(1000))
                .build();

        assertThat(contexts.of(PodFixtures.pod(container), container, image, Optional.empty())
                        .getRunAsUser()
                        .getValue())
                .isEqualTo(1000);
    }

    @Test
    void an_allowed_sysctl_stays_below_its_allowed_prefix() throws Exception {
        RandomText.forAll(IllegalArgumentException.class, text -> {
            Pod pod = PodFixtures.pod(PodFixtures.container("a"));
            pod.getSpec()
                    .setSecurityContext(new PodSecurityContextBuilder()
                            .addNewSysctl("net.core." + text.next(), "1")
                            .build());

            if (new Sysctls(List.of("net.core.*")).fault(pod).isEmpty()) {
                assertThat(Sysctls.of(pod).keySet())
                        .singleElement()
                        .asString()
                        .startsWith("net.core.")
                        .doesNotContain("..", "./", "/.", "\n", " ");
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "2147483648", "4294967296"})
    void run_as_non_root_rejects_an_image_whose_user_may_become_root(long uid, @TempDir Path folder)
            throws IOException {
        EffectiveSecurityContext contexts = new EffectiveSecurityContext(
                List.of(folder), false, new UserNamespaceAllocator(folder.resolve("users"), folder));
        Container container = PodFixtures.container("a");
        Pod pod = PodFixtures.pod(container);
        pod.getSpec()
                .setSecurityContext(
                        new PodSecurityContextBuilder().withRunAsNonRoot(true).build());
        Image image =
                Image.newBuilder().setUid(Int64Value.newBuilder().setValue(uid)).build();

        assertThatThrownBy(() -> contexts.of(pod, container, image, Optional.empty()))
                .hasMessageContaining("runAsNonRoot");
    }

    @Test
    void the_thermal_counters_of_each_cpu_are_masked(@TempDir Path cpus) throws IOException {
        Files.createDirectories(cpus.resolve("cpu0"));
        Path counters = Files.createDirectories(cpus.resolve("cpu1/thermal_throttle"));

        assertThat(EffectiveSecurityContext.thermalCounters(cpus)).containsExactly(counters.toString());
    }
}
