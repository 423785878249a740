package org.nakhoda.apiserver.server.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/** What fails a deployment, before there is a master. */
@Timeout(60)
class WarLifecycleTest {
    @TempDir
    Path folder;

    private final WarLifecycle war = new WarLifecycle();
    private final Properties system = new Properties();

    @BeforeEach
    void settings() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        system.putAll(Map.of(
                "nakhoda.data-dir",
                folder.resolve("data").toString(),
                "nakhoda.node-address",
                "127.0.0.1",
                "nakhoda.api-address",
                "127.0.0.1"));
        for (String port : List.of("api", "peer", "raft", "database")) {
            system.put("nakhoda." + port + "-port", Integer.toString(FreePorts.on("127.0.0.1")));
        }
    }

    @AfterEach
    void stop() {
        war.stop(() -> {});
    }

    private String refusal() {
        DeploymentFailedException refused =
                assertThrows(DeploymentFailedException.class, () -> war.start(system, Map.of(), List::of));
        assertThat(refused.getStackTrace()).isEmpty();
        assertThat(refused.getMessage()).hasLineCount(1);
        assertThat(folder.resolve("data/pki")).doesNotExist();
        assertThat(war.settings()).isEmpty();
        return refused.getMessage();
    }

    @Test
    void aTakenPortIsNamedWithWhoHasIt() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            system.put("nakhoda.api-port", Integer.toString(taken.getLocalPort()));

            assertThat(refusal())
                    .contains(
                            "port " + taken.getLocalPort(),
                            "process " + ProcessHandle.current().pid(),
                            "NAKHODA_API_PORT");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data-dir             | /proc/nakhoda               | NAKHODA_DATA_DIR
            data-dir             | /dev/null/data              | /dev/null is not a directory
            api-port             | many                        | api-port: "many" is not a number
            settings             | /no/such/file               | /no/such/file cannot be read
            data-source          | jdbc/none                   | the server has no data source jdbc/none
            data-source          | jdbc:postgresql:state       | for a JDBC URL use database-url
            join                 | https://127.0.0.1:1         | join: --token is missing
            master-url           | https://127.0.0.1:1         | the WAR is a master
            scheduler-kubeconfig | /no/such/file               | nakhoda kubeconfig --for scheduler
            """)
    void aSettingThatIsOfNoUseIsNamed(String setting, String value, String reason) {
        system.put("nakhoda." + setting, value);

        assertThat(refusal()).contains(reason);
    }

    @Test
    void aMasterThatCannotJoinFoundsNoClusterAndKeepsItsTokenToItself() {
        system.put(
                "nakhoda.join",
                "nakhoda join --token abcdef.0123456789abcdef --ca-hash sha256:" + "a".repeat(64)
                        + " https://127.0.0.1:" + FreePorts.on("127.0.0.1") + " --control-plane");

        assertThat(refusal()).contains("cannot connect to").doesNotContain("0123456789");
    }

    @ParameterizedTest
    @CsvSource({"supervisor, nakhoda down", "server, undeploy it there first"})
    void aFolderHasOneMaster(String holder, String advice) throws IOException {
        new PidFile(Files.createDirectories(folder.resolve("data/run")), holder)
                .write(ProcessRef.of(ProcessHandle.current().pid()).orElseThrow());

        assertThat(refusal()).contains(advice);
    }
}
