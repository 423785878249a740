package org.nakhoda.config.resolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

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
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

class SettingsResolverTest {
    @TempDir
    Path home;

    private HostDefaults machine;

    @BeforeEach
    void machine() {
        machine = new HostDefaults(false, home, "ship-1", "10.0.0.5");
    }

    @Test
    void whatNobodySetsComesFromTheMachine() {
        Settings settings = resolver(Map.of()).resolve(Map.of(), Optional.empty());

        assertThat(settings.dataDir()).isEqualTo(home.resolve(".nakhoda"));
        assertThat(settings.nodeName()).isEqualTo("ship-1");
        assertThat(settings.nodeAddress()).isEqualTo("10.0.0.5");
        assertThat(settings.apiPort()).isEqualTo(6443);
    }

    @Test
    void aFlagGoesBeforeTheEnvironmentAndTheEnvironmentBeforeTheFile() throws IOException {
        Path file = write("api-port=1001\nkubelet-port=1002\nlog-level=DEBUG\n");
        var resolver = resolver(Map.of("NAKHODA_API_PORT", "2001", "NAKHODA_KUBELET_PORT", "2002"));

        Settings settings = resolver.resolve(Map.of(Setting.API_PORT, "3001"), Optional.of(file));

        assertThat(settings.apiPort()).isEqualTo(3001);
        assertThat(settings.kubeletPort()).isEqualTo(2002);
        assertThat(settings.logLevel()).isEqualTo("DEBUG");
    }

    @Test
    void theDataFoldersFileIsReadUnlessAnotherIsNamed() throws IOException {
        Path data = Files.createDirectories(home.resolve("data"));
        Files.writeString(data.resolve("nakhoda.properties"), "api-port=7443\n");

        Settings settings =
                resolver(Map.of("NAKHODA_DATA_DIR", data.toString())).resolve(Map.of(), Optional.empty());

        assertThat(settings.apiPort()).isEqualTo(7443);
    }

    @Test
    void everyFaultIsNamedAtOnce() throws IOException {
        Path file = write("api-prot=1\nlog-level=LOUD\nmaster-java-options=-Xlog:gc verbose\n");
        var resolver = resolver(Map.of("NAKHODA_KUBELET_PORT", "many"));

        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> resolver.resolve(Map.of(Setting.CLUSTER_CIDR, "10.96.0.0/8"), Optional.of(file)))
                .satisfies(e -> assertThat(e.faults())
                        .anySatisfy(f -> assertThat(f).startsWith("api-prot: unknown setting"))
                        .anySatisfy(f -> assertThat(f).startsWith("log-level: "))
                        .anySatisfy(
                                f -> assertThat(f).startsWith("master-java-options: \"verbose\" is not a JVM option"))
                        .anySatisfy(f -> assertThat(f).startsWith("kubelet-port: "))
                        .anySatisfy(f -> assertThat(f).startsWith("cluster-cidr: ")));
    }

    @Test
    void aNamedFileThatIsNotThereIsAFaultBesideTheOthers() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> resolver(Map.of("NAKHODA_API_PORT", "0"))
                        .resolve(Map.of(), Optional.of(home.resolve("none.properties"))))
                .satisfies(e -> assertThat(e.faults())
                        .anySatisfy(f -> assertThat(f).startsWith("config: "))
                        .anySatisfy(f -> assertThat(f).startsWith("api-port: ")));
    }

    @Test
    void whatIsWrittenForTheOtherProcessesReadsBackTheSame() throws IOException {
        Settings settings = resolver(Map.of(
                        "NAKHODA_DATABASE_URL",
                        "jdbc:postgresql://db/n",
                        "NAKHODA_CRI_SOCKET",
                        "/run/x",
                        "NAKHODA_MASTER_JAVA_OPTIONS",
                        "-Xlog:gc  -Dkey=a,b"))
                .resolve(Map.of(Setting.CONTROL_PLANE_ONLY, "true"), Optional.empty());
        Path file = home.resolve("settings.properties");

        SettingsFile.write(file, settings);

        assertThat(SettingsFile.read(file)).isEqualTo(settings);
        assertThat(settings.masterJavaOptions()).containsExactly("-Xlog:gc", "-Dkey=a,b");
    }

    @Test
    void theMastersFilesAreFoundFromWhereTheyWereNamed() {
        Map<Setting, String> flags = Map.of(
                Setting.ENCRYPTION_PROVIDER_CONFIG, "keys.yaml",
                Setting.AUDIT_POLICY_FILE, "policy.yaml",
                Setting.AUDIT_LOG_PATH, "-",
                Setting.AUDIT_LOG_MODE, "blocking-strict",
                Setting.AUDIT_WEBHOOK_BATCH_MAX_WAIT, "1m0.5s");
        Path here = Path.of("").toAbsolutePath();

        Settings settings = resolver(Map.of()).resolve(flags, Optional.empty());

        assertThat(settings.encryptionProviderConfig()).contains(here.resolve("keys.yaml"));
        assertThat(settings.audit().policyFile()).contains(here.resolve("policy.yaml"));
        assertThat(settings.audit().log().path()).contains(Path.of("-"));
        assertThat(SettingsFile.with(settings, Map.of())).isEqualTo(settings);
    }

    @Test
    void whereLoadBalancersGetTheirAddressesIsAChoice() {
        assertThat(balancer("nodes")).contains(List.of());
        assertThat(balancer("none")).isEmpty();
        assertThat(balancer("192.0.2.240/28, 2001:db8::/120"))
                .contains(List.of(IpRange.parse("192.0.2.240/28"), IpRange.parse("2001:db8::/120")));
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> balancer("some"))
                .satisfies(e -> assertThat(e.faults())
                        .anySatisfy(f -> assertThat(f).startsWith("load-balancer: \"some\" is not a network")));
    }

    private Optional<List<IpRange>> balancer(String value) {
        Settings settings = resolver(Map.of()).resolve(Map.of(Setting.LOAD_BALANCER, value), Optional.empty());
        assertThat(SettingsFile.with(settings, Map.of())).isEqualTo(settings);
        return settings.balancerAddresses();
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,true",
        "UTF-8,false",
        "UTF-16LE,true",
        "UTF-16LE,false",
        "UTF-16BE,true",
        "UTF-16BE,false",
        "ISO-8859-1,false"
    })
    void aFileIsReadInTheEncodingsThatEditorsSave(String encoding, boolean byteOrderMark) throws IOException {
        String text = (byteOrderMark ? "\uFEFF" : "") + "api-port=7443\r\n# für alle\r\noidc-groups-prefix=büro:\r\n";
        Path file = Files.write(home.resolve("saved.properties"), text.getBytes(encoding));

        Settings settings = resolver(Map.of()).resolve(Map.of(), Optional.of(file));

        assertThat(settings.apiPort()).isEqualTo(7443);
        assertThat(settings.login().oidc().groupsPrefix()).isEqualTo("büro:");
    }

    @Test
    void aKeyWithTwoValuesIsAWarningAndTheLastCounts() throws IOException {
        Optional<Path> file = Optional.of(write("api-port=1001\nlog-level=WARN\napi-port=1002\nlog-level=WARN\n"));

        assertThat(resolver(Map.of()).resolve(Map.of(), file).apiPort()).isEqualTo(1002);
        assertThat(resolver(Map.of()).repeatedKeys(Map.of(), file))
                .containsExactly(file.get() + " sets api-port more than once; the last value is used");
    }

    @ParameterizedTest
    @ValueSource(strings = {"usr/lib/cni", "usr/libexec/cni", "opt/cni/bin"})
    void theCniPluginsAreFoundWhereDistributionsPutThem(String directory) throws IOException {
        Files.createFile(Files.createDirectories(home.resolve(directory)).resolve("ptp"));

        assertThat(HostDefaults.cniBinDir(home)).isEqualTo(home.resolve(directory));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        NODE_LABELS | disk                                  | is not a valid label
        NODE_LABELS | disk=a/b                              | is not a valid label
        NODE_LABELS | a=1,a=2                               | given twice
        NODE_LABELS | node-role.kubernetes.io/worker=       | kubectl label node
        NODE_TAINTS | gpu=yes                               | KEY=VALUE:EFFECT
        NODE_TAINTS | gpu:Never                             | KEY=VALUE:EFFECT
        NODE_TAINTS | gpu=a:NoSchedule,gpu=b:NoSchedule     | given twice
        TLS_SAN     | https://example.com                   | neither a DNS name nor an IP address
        TLS_SAN     | example.com:6443                      | neither a DNS name nor an IP address
        TLS_SAN     | 203.0.113.700                         | neither a DNS name nor an IP address
        """)
    void whatTheApiOrACertificateWouldNotTakeIsRejectedBeforeTheStart(Setting setting, String value, String message) {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> resolver(Map.of()).resolve(Map.of(setting, value), Optional.empty()))
                .satisfies(e -> assertThat(e.faults())
                        .singleElement()
                        .asString()
                        .startsWith(setting.key())
                        .contains(message));
    }

    @Test
    void variablesThatAreNoSettingsAreNamed() {
        assertThat(resolver(Map.of("NAKHODA_API_PROT", "1", "NAKHODA_API_PORT", "2"))
                        .unknownVariables())
                .containsExactly("NAKHODA_API_PROT");
    }

    @Test
    void theDefaultRouteWithTheLeastMetricNamesTheInterface() {
        assertThat(HostDefaults.defaultRouteInterface(List.of(
                        "Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT",
                        "wlan0 00000000 0100A8C0 0003 0 0 600 00000000 0 0 0",
                        "eth0 00000000 0100A8C0 0003 0 0 100 00000000 0 0 0",
                        "eth1 0000A8C0 00000000 0001 0 0 0 00FFFFFF 0 0 0")))
                .contains("eth0");
    }

    private SettingsResolver resolver(Map<String, String> environment) {
        return new SettingsResolver(environment, machine, home.resolve("no-system-file"));
    }

    private Path write(String text) throws IOException {
        return Files.writeString(home.resolve("given.properties"), text);
    }

    @Test
    void settings_that_can_contain_credentials_are_redacted() {
        Settings settings = Settings.of(Map.of(
                "data-dir",
                "/data",
                "node-name",
                "a",
                "node-address",
                "192.0.2.1",
                "database-url",
                "jdbc:postgresql://db/x?password=hunter2",
                "database-user",
                "u",
                "database-password",
                "hunter2",
                "manifest-url",
                "https://u:hunter2@example.com/pods"));

        assertThat(SettingsFile.redacted(settings))
                .containsEntry("node-name", "a")
                .containsEntry("database-url", "REDACTED")
                .containsEntry("join", "");
        assertThat(SettingsFile.redacted(settings).toString()).doesNotContain("hunter2");
    }
}
