package org.nakhoda.config.resolver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

class SettingsWithoutCommandLineTest {
    @TempDir
    Path home;

    private final Properties system = new Properties();

    @Test
    void aSystemPropertyGoesBeforeTheEnvironmentAndThatBeforeTheFile() throws IOException {
        // as an editor on Windows saves it
        Path file = Files.writeString(
                home.resolve("mine"), "\uFEFFcluster-domain=file.local\r\nkubelet-port=1\r\napi-port=1\r\n");
        system.putAll(Map.of("nakhoda.settings", file.toString(), "nakhoda.api-port", "3", "nakhoda.apiport", "4"));
        Map<String, String> environment = Map.of("NAKHODA_KUBELET_PORT", "2", "NAKHODA_API_PORT", "2");

        Settings settings = SettingsWithoutCommandLine.resolve(
                system, new SettingsResolver(environment, new HostDefaults(false, home, "here", "10.0.0.5")));

        assertThat(settings.apiServerForOthers()).hasToString("https://10.0.0.5:3");
        assertThat(settings.kubeletPort()).isEqualTo(2);
        assertThat(settings.clusterDomain()).isEqualTo("file.local");
        assertThat(settings.dataDir()).isEqualTo(home.resolve(".nakhoda"));
        assertThat(SettingsWithoutCommandLine.unknown(system)).containsExactly("nakhoda.apiport");
        assertThat(SettingsWithoutCommandLine.launched(system)).isFalse();
    }

    @Test
    void theLauncherIsKnownByItsFile() {
        assertThat(SettingsWithoutCommandLine.launched(system)).isFalse();

        system.put(
                "nakhoda.settings", new DataDirectoryLayout(home).settingsFile().toString());

        assertThat(SettingsWithoutCommandLine.launched(system)).isTrue();
    }
}
