package org.nakhoda.dist.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;

class AddressChangeCheckTest {
    @TempDir
    private Path data;

    private Settings started(String address) throws IOException {
        Files.createDirectories(data.resolve("run"));
        Settings settings = Settings.of(Map.of("data-dir", data.toString(), "node-name", "n", "node-address", address));
        AddressChangeCheck.recordStart(settings);
        return settings;
    }

    @Test
    void an_address_that_is_still_there_or_never_was_is_no_problem() throws IOException {
        assertThat(AddressChangeCheck.problem(started("127.0.0.1"))).isEmpty();
        assertThat(AddressChangeCheck.problem(started("203.0.113.7"))).isEmpty();
    }

    @Test
    void an_address_that_the_machine_had_at_the_start_is_named() throws IOException {
        Settings settings = started("203.0.113.7");
        Files.writeString(data.resolve("run/local-address"), "203.0.113.7");

        assertThat(AddressChangeCheck.problem(settings).orElseThrow())
                .contains("no longer has the address 203.0.113.7", "nakhoda down");
    }
}
