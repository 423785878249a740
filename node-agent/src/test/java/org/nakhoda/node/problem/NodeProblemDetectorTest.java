package org.nakhoda.node.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.NodeCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.host.process.HostCommand;

class NodeProblemDetectorTest {
    @TempDir
    Path folder;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private NodeProblemDetector start() {
        now = now.plusSeconds(60);
        return new NodeProblemDetector(folder, folder.resolve("socket"), () -> now);
    }

    private static List<String> holding(NodeProblemDetector problems) {
        return problems.conditions().stream()
                .filter(one -> one.getStatus().equals("True"))
                .map(NodeCondition::getType)
                .toList();
    }

    @Test
    void the_fifth_restart_in_twenty_minutes_is_a_problem_until_they_are_over() {
        for (int i = 0; i < 5; i++) {
            assertThat(holding(start())).isEmpty();
        }
        NodeProblemDetector sixth = start();

        assertThat(holding(sixth)).containsExactly("FrequentKubeletRestart");
        now = now.plus(ProcessRestartHistory.WITHIN);
        assertThat(holding(sixth)).isEmpty();
    }

    @Test
    void a_file_system_that_becomes_read_only_is_a_problem_until_it_can_be_written_again() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        HostCommand.run("mount", "-t", "tmpfs", "disk", folder.toString());
        try {
            NodeProblemDetector problems = start();
            assertThat(holding(problems)).isEmpty();

            HostCommand.run("mount", "-o", "remount,ro", folder.toString());
            assertThat(holding(problems)).containsExactly("ReadonlyFilesystem");
            assertThat(holding(start())).containsExactly("ReadonlyFilesystem");

            HostCommand.run("mount", "-o", "remount,rw", folder.toString());
            assertThat(holding(problems)).isEmpty();
        } finally {
            HostCommand.run("umount", folder.toString());
        }
    }

    @Test
    void the_runtimes_restarts_are_seen_at_its_socket() throws IOException {
        NodeProblemDetector problems = start();
        Path socket = Files.createFile(folder.resolve("socket"));
        for (int i = 0; i < 5; i++) {
            Files.setLastModifiedTime(socket, FileTime.from(now.plusSeconds(i)));
            assertThat(holding(problems)).isEmpty();
            assertThat(holding(problems)).isEmpty();
        }
        Files.setLastModifiedTime(socket, FileTime.from(now.plusSeconds(5)));

        assertThat(holding(problems)).containsExactly("FrequentContainerdRestart");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Memory cgroup out of memory: Killed process 41 (java) total-vm:9kB | OOMKilling | false",
                "INFO: task jbd2/vda1-8:270 blocked for more than 120 seconds. | TaskHung | false",
                "INFO: task containerd-shim:88 blocked for more than 120 seconds. | TaskHung | true",
                "BUG: kernel NULL pointer dereference, address: 0000 | KernelOops | false",
                "eth0: link becomes ready | | false"
            })
    void the_kernels_lines_become_events_and_a_hung_runtime_a_condition(String text, String reason, boolean deadlock) {
        KernelRecord line = KernelRecord.of("3,17,5000000,-,caller=T1;" + text + "\n SUBSYSTEM=net\n")
                .orElseThrow();
        NodeProblemDetector problems = start();

        problems.heard(line);

        assertThat(line).isEqualTo(new KernelRecord(Duration.ofSeconds(5), text));
        assertThat(line.reason()).isEqualTo(Optional.ofNullable(reason));
        assertThat(holding(problems).contains("KernelDeadlock")).isEqualTo(deadlock);
    }
}
