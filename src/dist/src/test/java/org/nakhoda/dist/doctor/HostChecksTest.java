package org.nakhoda.dist.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.process.DistributionLayout;

class HostChecksTest {
    private static HostChecks of(Map<String, String> given) {
        Map<String, String> values = new HashMap<>(
                Map.of("data-dir", "/var/tmp/" + "x".repeat(100), "node-name", "one", "node-address", "127.0.0.1"));
        values.putAll(given);
        return new HostChecks(Settings.of(values), new DistributionLayout(Path.of(""), Path.of("")));
    }

    @Test
    void aPathThatNoSocketMayHaveIsKnownBeforeTheStart() throws InterruptedException {
        assertThat(of(Map.of()).dataFolder().faults())
                .anySatisfy(fault -> assertThat(fault).contains("too long for a unix socket"));
        assertThat(of(Map.of("control-plane-only", "true")).dataFolder().faults())
                .isEmpty();
    }

    @Test
    void whatOnlyAnApplicationServerCanFollowIsRefused() throws InterruptedException {
        PreflightCheck first = of(Map.of("control-plane-only", "true", "data-source", "jdbc/state"))
                .atOnce(false)
                .get(0);

        assertThat(first.faults()).singleElement().asString().contains("data-source:", "database-url");
    }
}
