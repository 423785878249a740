package org.nakhoda.dist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

class InPlaceUpgradeTest {
    @TempDir
    private Path folder;

    private final List<Process> processes = new ArrayList<>();
    private final ProgressReporter progress = new ProgressReporter(System.err, false);
    private DataDirectoryLayout layout;

    // Not Process.isAlive(): it stays true until the JDK's reaper thread has collected the exit status.
    private ProcessRef supervisor;
    private ProcessRef master;
    private ProcessRef containerd;

    @BeforeEach
    void startProcesses() throws IOException {
        layout = new DataDirectoryLayout(folder.resolve("data"));
        Files.createDirectories(layout.run());
        supervisor = start(PidFile.SUPERVISOR);
        master = start(ClusterProcessSpecs.MASTER);
        containerd = start(ClusterProcessSpecs.CONTAINERD);
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(Process::destroyForcibly);
        progress.close();
    }

    @Test
    void another_build_ends_the_processes_of_the_one_before_and_leaves_the_runtime_with_its_pods() throws Exception {
        build("old").markAsRunning(layout);

        assertThat(new InPlaceUpgrade(layout, build("new"), progress).retire()).isTrue();

        assertThat(supervisor.alive()).isFalse();
        assertThat(master.alive()).isFalse();
        assertThat(containerd.alive()).isTrue();
    }

    @Test
    void the_same_build_leaves_all_as_it_is() throws Exception {
        DistributionLayout build = build("only");
        build.markAsRunning(layout);

        assertThat(new InPlaceUpgrade(layout, build, progress).retire()).isFalse();

        assertThat(supervisor.alive()).isTrue();
        assertThat(master.alive()).isTrue();
    }

    private ProcessRef start(String component) throws IOException {
        Process process = new ProcessBuilder("sleep", "600").start();
        processes.add(process);
        ProcessRef started = ProcessRef.of(process.pid()).orElseThrow();
        new PidFile(layout.run(), component).write(started);
        return started;
    }

    private DistributionLayout build(String name) throws IOException {
        Path root = folder.resolve(name);
        Files.createDirectories(root.resolve("lib"));
        Files.createDirectories(root.resolve("apiserver"));
        return new DistributionLayout(root, root);
    }
}
