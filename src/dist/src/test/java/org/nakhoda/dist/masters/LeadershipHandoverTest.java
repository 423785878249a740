package org.nakhoda.dist.masters;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.cluster.ClusterStopper;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

class LeadershipHandoverTest {
    private static final String MASTERS = "/apis/nakhoda.org/v1/masters";
    /** Three that vote, of which the first leads. */
    private static final String LIST = MastersApiTest.LIST
            .replace("\"role\":\"Learner\"", "\"role\":\"Follower\"")
            .replace(",\"trouble\":\"its database is new\"", "");

    private static final String TRANSFER = "POST " + MASTERS + "/two/transfer";

    @TempDir
    Path directory;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final ProgressReporter progress =
            new ProgressReporter(new PrintStream(said, true, StandardCharsets.UTF_8), false);
    private StubHttpsServer server;
    private DataDirectoryLayout layout;
    private Process master;

    @BeforeEach
    void start() throws Exception {
        server = new StubHttpsServer(directory);
        layout = new DataDirectoryLayout(directory);
        master = new ProcessBuilder("sleep", "600").start();
    }

    @AfterEach
    void stop() {
        server.close();
        progress.close();
        master.destroyForcibly();
    }

    @Test
    void whoLeadsHandsOverBeforeItStops() throws Exception {
        server.says("GET " + MASTERS, 200, LIST).says(TRANSFER, 200, "{}");
        running("one");
        Files.createDirectory(layout.masters());

        assertThat(down(false)).isEmpty();

        assertThat(server.askedFor()).containsExactly("GET " + MASTERS, TRANSFER);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("leadership: transferred to two");
        assertThat(master.waitFor()).isNotZero();
    }

    @Test
    void whoFollowsJustStops() throws Exception {
        server.says("GET " + MASTERS, 200, LIST);
        running("two");
        Files.createDirectory(layout.masters());

        assertThat(down(false)).isEmpty();

        assertThat(server.askedFor()).containsExactly("GET " + MASTERS);
    }

    @Test
    void whoIsAloneAsksNobody() throws Exception {
        running("one");

        assertThat(down(false)).isEmpty();

        assertThat(server.asked()).isEmpty();
    }

    @Test
    void aHandOverThatIsRefusedDoesNotKeepItFromStopping() throws Exception {
        server.says("GET " + MASTERS, 200, LIST).says(TRANSFER, 409, StubHttpsServer.status("two is not up to date"));
        running("one");
        Files.createDirectory(layout.masters());

        assertThat(down(false)).isEmpty();

        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("failed to transfer leadership: two is not up to date");
        assertThat(master.waitFor()).isNotZero();
    }

    @Test
    void whoseAbsenceStopsTheOthersIsTold() throws Exception {
        server.says("GET " + MASTERS, 200, MastersApiTest.LIST);
        running("one");
        Files.createDirectory(layout.masters());

        assertThat(down(false)).isEmpty();

        assertThat(said.toString(StandardCharsets.UTF_8)).contains("no quorum without this one");
        assertThat(server.askedFor()).containsExactly("GET " + MASTERS);
    }

    @Test
    void aLearnersAbsenceIsNoLoss() {
        MasterApiObject voter = entry("voter", true, 0, "");

        assertThat(LeadershipHandover.tooFewWithout("learner", List.of(voter))).isFalse();
        assertThat(LeadershipHandover.tooFewWithout("voter", List.of(voter))).isFalse();
        assertThat(LeadershipHandover.tooFewWithout("voter", List.of(voter, entry("other", true, 0, ""))))
                .isTrue();
    }

    @Test
    void whoForgetsItsDataIsToldThatTheOthersDoNot() throws Exception {
        server.says("GET " + MASTERS, 200, LIST);
        running("two");
        Files.createDirectory(layout.masters());

        assertThat(down(true)).isEmpty();

        assertThat(directory).doesNotExist();
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("nakhoda masters remove two");
    }

    @Test
    void theSuccessorIsWhoConfirmsCommitsAndLacksLeast() {
        MasterApiObject far = entry("far", true, 500, "");
        MasterApiObject near = entry("near", true, 0, "");
        MasterApiObject asynchronous = entry("asynchronous", false, 0, "");
        MasterApiObject troubled = entry("troubled", true, 0, "cannot be reached");

        assertThat(LeadershipHandover.successor("one", List.of(far, troubled, asynchronous, near)))
                .contains(near);
        assertThat(LeadershipHandover.successor("near", List.of(near))).isEmpty();
    }

    private static MasterApiObject entry(String name, boolean synchronous, long lag, String trouble) {
        return new MasterApiObject(
                name,
                "10.0.0.1",
                6443,
                "Follower",
                false,
                synchronous,
                1,
                java.util.OptionalLong.of(lag),
                java.util.Optional.empty(),
                trouble);
    }

    private void running(String name) throws Exception {
        Files.createDirectories(layout.run());
        SettingsFile.write(
                layout.settingsFile(),
                Settings.of(Map.of(
                        "data-dir",
                        directory.toString(),
                        "node-name",
                        name,
                        "node-address",
                        "127.0.0.1",
                        "api-address",
                        "127.0.0.1",
                        "api-port",
                        Integer.toString(server.uri().getPort()),
                        "control-plane-only",
                        "true")));
        new PidFile(layout.run(), ClusterProcessSpecs.MASTER)
                .write(ProcessRef.of(master.pid()).orElseThrow());
    }

    private List<String> down(boolean purge) throws Exception {
        return new ClusterStopper(layout, new DistributionLayout(directory, directory), progress).run(purge);
    }
}
