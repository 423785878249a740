package org.nakhoda.config.resolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

class RememberedSettingsTest {
    @TempDir
    private Path home;

    private Settings created;
    private DataDirectoryLayout layout;

    @BeforeEach
    void createCluster() throws IOException {
        created = resolve(
                "first",
                Map.of(
                        Setting.SERVICE_CIDR, "10.112.0.0/16",
                        Setting.CLUSTER_DOMAIN, "corp.internal",
                        Setting.API_PORT, "7443",
                        Setting.DATABASE_URL, "jdbc:postgresql://db/n",
                        Setting.DATABASE_PASSWORD, "secret",
                        Setting.LOG_LEVEL, "DEBUG"));
        layout = new DataDirectoryLayout(created.dataDir());
        Files.createDirectories(layout.run());
        SettingsFile.write(layout.settingsFile(), created);
    }

    private Settings resolve(String hostName, Map<Setting, String> flags) {
        return new SettingsResolver(Map.of(), new HostDefaults(false, home, hostName, "10.0.0.5"), home.resolve("none"))
                .resolveStopped(flags, Optional.empty());
    }

    @Test
    void a_renamed_host_without_flags_keeps_networks_names_ports_and_database_and_nothing_else() {
        assertThat(SettingsFile.differences(created, resolve("renamed", Map.of())))
                .containsExactly("log-level=INFO");
    }

    @ParameterizedTest
    @CsvSource({
        "SERVICE_CIDR, 10.96.0.0/16",
        "SERVICE_CIDR, 'fd00:10:96::/112,10.112.0.0/16'",
        "CLUSTER_CIDR, 10.244.0.0/17",
        "NODE_CIDR_MASK, 23",
        "CLUSTER_DOMAIN, cluster.local",
        "NODE_NAME, second"
    })
    void a_change_that_the_cluster_cannot_follow_is_refused(Setting setting, String value) {
        assertThatThrownBy(() -> resolve("first", Map.of(setting, value)))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining(setting.key() + ": the cluster in " + layout.data() + " has "
                        + SettingsFile.value(setting, created));
    }

    @Test
    void the_address_is_kept_while_the_machine_has_it() {
        assertThat(addressOnAMachineWith("10.8.0.2", "10.0.0.5")).isEqualTo("10.0.0.5");
        assertThat(addressOnAMachineWith("10.8.0.2", "10.0.0.6")).isEqualTo("10.8.0.2");
    }

    private String addressOnAMachineWith(String... addresses) {
        return new SettingsResolver(
                        Map.of(), new HostDefaults(false, home, "first", List.of(addresses)), home.resolve("none"))
                .resolveStopped(Map.of(), Optional.empty())
                .nodeAddress();
    }

    @Test
    void another_path_to_the_same_directory_means_the_same_cluster_and_a_moved_one_has_its_new_path()
            throws IOException {
        Path link = Files.createSymbolicLink(home.resolve("link"), layout.data());
        assertThat(resolve("first", Map.of(Setting.DATA_DIR, link.toString())).dataDir())
                .isEqualTo(layout.data());

        Path moved = Files.move(layout.data(), home.resolve("moved"));
        assertThat(resolve("first", Map.of(Setting.DATA_DIR, moved.toString())).dataDir())
                .isEqualTo(moved);
    }

    @Test
    void a_file_that_a_power_loss_left_empty_counts_as_missing() throws IOException {
        Files.writeString(layout.settingsFile(), "");

        assertThat(SettingsFile.readIfThere(layout.settingsFile())).isEmpty();
    }

    @Test
    void ipv6_may_be_added() {
        Settings settings = resolve(
                "first",
                Map.of(
                        Setting.CLUSTER_CIDR, "10.244.0.0/16,fd00:10:244::/56",
                        Setting.SERVICE_CIDR, "10.112.0.0/16,fd00:10:96::/112"));

        assertThat(settings.serviceCidrs()).hasSize(2);
    }

    @Test
    void only_a_single_master_may_change_its_ports() throws IOException {
        assertThat(resolve("first", Map.of(Setting.API_PORT, "7444"))
                        .masterPorts()
                        .peer())
                .isEqualTo(7445);

        Files.createDirectories(layout.masters());

        assertThatThrownBy(() -> resolve("first", Map.of(Setting.API_PORT, "8443")))
                .hasMessageContaining("api-port: the cluster");
    }

    @Test
    void another_database_does_not_get_the_former_password() {
        Settings settings = resolve("first", Map.of(Setting.DATABASE_URL, "jdbc:postgresql://other/n"));

        assertThat(settings.externalDatabase().orElseThrow().password()).isEmpty();
    }
}
