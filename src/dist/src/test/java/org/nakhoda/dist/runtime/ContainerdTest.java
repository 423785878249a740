package org.nakhoda.dist.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.process.HostCommand;

class ContainerdTest {
    @Test
    void everythingOfItsOwnIsUnderTheDataFolder() {
        Settings settings = settings("/data");

        String config = new Containerd(new DataDirectoryLayout(Path.of("/data"))).render(settings, false, false);

        assertThat(config)
                .contains("root = \"/data/containerd/root\"")
                .contains("address = \"/data/containerd/containerd.sock\"")
                .contains("conf_dir = \"/data/cni/net.d\"")
                .contains("sandbox_image = \"localhost/pause:latest\"")
                .contains("restrict_oom_score_adj = true")
                .contains("SystemdCgroup = false");
    }

    @Test
    void aPluginThatFailedToLoadIsReportedWithItsRemedy() {
        Containerd containerd = new Containerd(new DataDirectoryLayout(Path.of("/data")));
        String healthy = "Type:          io.containerd.metadata.v1\nID:            bolt\n";
        String failed = healthy + "Error:        \n       Code:        Unknown\n       Message:     ";

        assertThat(containerd.pluginFault(healthy)).isEmpty();
        assertThat(containerd.pluginFault(failed + "invalid database\n"))
                .get()
                .asString()
                .contains("invalid database", "delete /data/containerd");
        assertThat(containerd.pluginFault(failed + "failed to create fsnotify watcher: too many open files\n"))
                .get()
                .asString()
                .contains("fs.inotify.max_user_instances")
                .doesNotContain("delete");
    }

    @Test
    void theRestartMonitorIsDisabled() {
        String config =
                new Containerd(new DataDirectoryLayout(Path.of("/data"))).render(settings("/data"), false, false);

        assertThat(config.substring(config.indexOf("disabled_plugins"), config.indexOf("[grpc]")))
                .contains("\"io.containerd.internal.v1.restart\"", "\"io.containerd.monitor.container.v1.restart\"");
    }

    @Test
    void aHostWithSystemdGetsItsControlGroupsFromThere() {
        String config = new Containerd(new DataDirectoryLayout(Path.of("/data"))).render(settings("/data"), true, true);

        assertThat(config).contains("SystemdCgroup = true").contains("restrict_oom_score_adj = false");
    }

    @Test
    void aDataFolderTooDeepForASocketIsRefusedByName() {
        String deep = "/tmp/" + "d".repeat(100);

        assertThatIOException()
                .isThrownBy(() -> new Containerd(new DataDirectoryLayout(Path.of(deep))).configure(settings(deep)))
                .withMessageContaining("--data-dir");
    }

    @Test
    void anotherNetworkIsReadFromWhereItsDaemonsWriteIt() {
        Settings settings = SettingsFile.with(settings("/data"), Map.of(Setting.NETWORK, "none"));

        String config = new Containerd(new DataDirectoryLayout(Path.of("/data"))).render(settings, false, false);

        assertThat(config).contains("conf_dir = \"/etc/cni/net.d\"").contains("bin_dir = \"/opt/cni/bin\"");
    }

    @Test
    void theHostsPluginsAreOfferedToAnotherNetworkWhichKeepsItsOwn(@TempDir Path folder) throws IOException {
        Path host = Files.createDirectories(folder.resolve("host"));
        Path plugins = Files.createDirectories(folder.resolve("common"));
        for (String name : List.of("bridge", "portmap", "host-local")) {
            Files.writeString(host.resolve(name), "the host's");
        }
        Files.writeString(plugins.resolve("portmap"), "the network's");
        Files.createSymbolicLink(plugins.resolve("bridge"), folder.resolve("removed"));
        CniDirectories network = new CniDirectories(folder.resolve("net.d"), plugins);

        network.offer(host);
        network.offer(host);

        assertThat(plugins.resolve("bridge")).hasContent("the host's");
        assertThat(plugins.resolve("host-local")).hasContent("the host's");
        assertThat(plugins.resolve("portmap")).hasContent("the network's");
    }

    @Test
    void whatWasSetForRegistriesGoesWithItsSetting(@TempDir Path data) throws IOException {
        Containerd containerd = new Containerd(new DataDirectoryLayout(data));
        Settings plain = settings(data.toString());
        Settings proxied = SettingsFile.with(plain, Map.of(Setting.REGISTRY_PROXY, "http://a:hunter2@proxy.test"));
        containerd.configure(proxied);
        assertThat(containerd.isConfigured(proxied)).isTrue();
        assertThat(containerd.isConfigured(plain)).isFalse();
        assertThat(containerd.command().toString()).doesNotContain("hunter2");

        containerd.configure(plain);

        assertThat(data.resolve("containerd/registries")).doesNotExist();
    }

    @Test
    void aFileOfAuthoritiesWithoutAnyIsRefusedByName(@TempDir Path data) throws IOException {
        Path file = Files.writeString(data.resolve("ca.der"), "0\u0082");
        Settings settings =
                SettingsFile.with(settings(data.toString()), Map.of(Setting.REGISTRY_CA_FILE, file.toString()));

        assertThatIOException()
                .isThrownBy(() -> new Containerd(new DataDirectoryLayout(data)).configure(settings))
                .withMessageContainingAll("registry-ca-file", "no PEM certificate");
    }

    @Test
    void containerdReadsTheHandlersOfDropInsBesideItsOwnSettings(@TempDir Path data) throws Exception {
        Path dropIns = Files.createDirectory(data.resolve("drop-ins"));
        Files.writeString(dropIns.resolve("10-nvidia.toml"), """
            version = 2
            [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.nvidia]
              runtime_type = "io.containerd.runc.v2"
              options.BinaryName = "/usr/bin/nvidia-container-runtime"
            """);
        Files.writeString(dropIns.resolve("20-default.toml"), """
            plugins."io.containerd.grpc.v1.cri".containerd.default_runtime_name = "nvidia"
            """);
        Files.writeString(dropIns.resolve("20-default.toml.bak"), "not read");
        Settings settings =
                SettingsFile.with(settings(data.toString()), Map.of(Setting.CONTAINERD_CONFIG_DIR, dropIns.toString()));

        new Containerd(new DataDirectoryLayout(data)).configure(settings);

        assumeTrue(HostCommand.find("containerd").isPresent(), "containerd is not installed");
        String dump = HostCommand.run(
                "containerd", "--config", data.resolve("containerd/config.toml").toString(), "config", "dump");
        assertThat(dump.replace('\'', '"'))
                .contains("default_runtime_name = \"nvidia\"", "BinaryName = \"/usr/bin/nvidia-container-runtime\"")
                .contains("runtimes.runc]", "\"localhost/pause:latest\"", data + "/cni/net.d");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [plugins                                    | is not valid TOML in line 1
        version = 3                                 | must use version 2
        plugins."io.containerd.cri.v1.runtime".a=1  | must use version 2
        grpc.address = "/run/other.sock"            | sets grpc.address
        disabled_plugins = []                       | sets disabled_plugins
        """)
    void aDropInThatCannotBeUsedIsNamed(String content, String message, @TempDir Path data) throws IOException {
        Path file = Files.writeString(data.resolve("own.toml"), content);
        Settings settings =
                SettingsFile.with(settings(data.toString()), Map.of(Setting.CONTAINERD_CONFIG_DIR, data.toString()));

        assertThat(new Containerd(new DataDirectoryLayout(data))
                        .configurationFault(settings)
                        .orElseThrow())
                .contains(file + " " + message);
    }

    private static Settings settings(String dataDir) {
        return Settings.of(Map.of("data-dir", dataDir, "node-name", "n", "node-address", "127.0.0.1"));
    }

    @Test
    void noDataDirectoryCanEndAStringOrALineOfTheConfiguration() {
        Random random = new Random(1);
        long lines = new Containerd(new DataDirectoryLayout(Path.of("/data")))
                .render(settings("/data"), false, false)
                .lines()
                .count();
        for (int round = 0; round < 200; round++) {
            String data = random.ints(10, 0, 12)
                    .mapToObj(i -> "\"\\\n\r\t'[]=#%a".substring(i, i + 1))
                    .collect(Collectors.joining("", "/d", "d"));

            String config = new Containerd(new DataDirectoryLayout(Path.of(data))).render(settings(data), false, false);

            assertThat(config.lines()).hasSize((int) lines);
            Matcher root = Pattern.compile("(?m)^root = \"((?:[^\"\\\\]|\\\\u\\p{XDigit}{4})*)\"$")
                    .matcher(config);
            assertThat(root.find()).as(config).isTrue();
            assertThat(Pattern.compile("\\\\u(.{4})")
                            .matcher(root.group(1))
                            .replaceAll(code ->
                                    Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16)))))
                    .isEqualTo(data + "/containerd/root");
        }
    }
}
