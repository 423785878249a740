package org.nakhoda.dist.masters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.MasterAddress;
import org.nakhoda.host.join.MasterGroupFile;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

class QuorumRecoveryTest {
    private static final String BEFORE = "11111111-2222-3333-4444-555555555555";

    @TempDir
    Path directory;

    private DataDirectoryLayout layout;

    @BeforeEach
    void oneOfThree() throws Exception {
        layout = new DataDirectoryLayout(directory);
        Files.createDirectories(layout.masters().resolve("raft").resolve(BEFORE));
        Files.writeString(layout.masters().resolve("promise"), "7");
        MasterGroupFile.of(layout).write(BEFORE, List.of(new MasterAddress("two", "10.0.0.2", 6443, 6444, 6445, 6446)));
    }

    private void isRefused(String why) {
        assertThatThrownBy(() -> QuorumRecovery.in(layout))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining(why);
        assertThat(layout.masters().resolve("promise")).exists();
    }

    @Test
    void it_leaves_nothing_of_the_group_before() throws Exception {
        QuorumRecovery.in(layout).leaveTheLost();

        assertThat(layout.masters().resolve("group.properties"))
                .content()
                .contains("founder=true", "survivor=true")
                .doesNotContain(BEFORE, "two");
        assertThat(layout.masters().resolve("raft")).doesNotExist();
        assertThat(layout.masters().resolve("promise")).doesNotExist();
        assertThat(MasterGroupFile.of(layout).apiServers()).isEmpty();
    }

    @Test
    void a_master_that_runs_is_left_alone() throws Exception {
        Files.createDirectories(layout.run());
        new PidFile(layout.run(), PidFile.SUPERVISOR)
                .write(ProcessRef.of(ProcessHandle.current().pid()).orElseThrow());

        isRefused("nakhoda down");
    }

    @Test
    void a_copy_that_is_not_complete_is_nothing_to_go_on_with() throws Exception {
        Files.createFile(layout.masters().resolve("incomplete"));

        isRefused("is incomplete");
    }

    @Test
    void a_master_that_has_always_been_alone_has_lost_nobody() {
        assertThatThrownBy(() -> QuorumRecovery.in(new DataDirectoryLayout(directory.resolve("other"))))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("a master of a high-availability cluster");
    }
}
