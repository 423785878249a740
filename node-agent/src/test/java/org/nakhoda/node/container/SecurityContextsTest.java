package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SeccompProfile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityContextsTest {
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
        SecurityContexts contexts =
                new SecurityContexts(folder, byDefault, new UserRanges(folder.resolve("users"), folder));

        assertThat(contexts.seccomp(named == null ? null : new SeccompProfile("own.json", named), privileged)
                        .getProfileType())
                .hasToString(given);
    }
}
