package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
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
import org.nakhoda.host.process.HostCommand;

class EnvFileTest {
    private static final Pod POD = new PodBuilder()
            .withNewSpec()
            .addNewVolume()
            .withName("v")
            .withNewEmptyDir()
            .endEmptyDir()
            .endVolume()
            .endSpec()
            .build();

    private Path volume;

    @BeforeEach
    void aVolumeBesideAFileOfTheMachine(@TempDir Path folder) throws IOException {
        volume = Files.createDirectory(folder.resolve("volume"));
        Files.writeString(folder.resolve("env"), "A='of the machine'");
    }

    private Optional<String> from(String path, boolean optional) throws ContainerStartException {
        return ContainerEnvironment.fileValue(POD, Map.of("v", volume), new FileKeySelector("A", optional, path, "v"))
                .map(ByteString::toStringUtf8);
    }

    private Optional<String> in(String content) throws IOException, ContainerStartException {
        Files.writeString(volume.resolve("env"), content.replace("~", "\n"));
        return from("env", true).map(value -> value.replace("\n", "~"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            A='one'                          | one
            ~  # B=~~  A='one'  # said~      | one
            A='$HOME \\n "ö" # x=y'           | $HOME \\n "ö" # x=y
            B='~A=~'~A='one~ two'            | one~ two
            A='first'~A='second'~broken      | first
            AA='other'~a='other'             |
            A=''                             |
            A= 'late'~A='second'             |
            """)
    void values_are_read_as_the_kubelet_reads_them(String content, String value) throws Exception {
        assertThat(in(content)).isEqualTo(Optional.ofNullable(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ~secret~A='one'  | line 2: '=' is missing
            A ='secret'      | line 1: a name must directly precede the '='
            ='secret'        | line 1: a name must directly precede the '='
            A=secret         | line 1: the value must be in single quotes
            A=               | line 1: the value must be in single quotes
            B='~'~A='secret~ | line 3: the quote is not closed
            A='one' secret   | line 1: only a comment may follow the closing quote
            """)
    void a_fault_is_told_by_file_and_line_and_without_the_content(String content, String fault) {
        assertThatThrownBy(() -> in(content)).hasMessage("file \"env\" of volume \"v\", " + fault);
    }

    @Test
    void lines_may_end_as_on_windows() throws Exception {
        assertThat(in("B='two'\r~A='one'\r~")).contains("one");
    }

    @Test
    void what_is_missing_is_a_fault_unless_it_is_optional() throws Exception {
        assertThat(from("env", true)).isEmpty();
        assertThatThrownBy(() -> from("env", false)).hasMessageContaining("does not exist");
        assertThat(in("B='other'")).isEmpty();
        assertThatThrownBy(() -> from("env", false)).hasMessageContaining("key \"A\" not found in file \"env\"");
    }

    @Test
    void links_are_followed_inside_the_volume() throws Exception {
        in("A='own'");
        Files.createSymbolicLink(Files.createDirectory(volume.resolve("deep")).resolve("link"), Path.of("../env"));
        HostCommand.run("ln", "-s", "./deep/", volume.resolve("short").toString());

        assertThat(from("/short/link", false)).contains("own");
    }

    @Test
    void no_link_leads_out_of_it_whether_something_is_there_or_not() throws IOException {
        Files.createSymbolicLink(volume.resolve("absolute"), volume.resolveSibling("env"));
        Files.createSymbolicLink(volume.resolve("up"), Path.of(".."));
        HostCommand.run("ln", "-s", "up//", volume.resolve("slashed").toString());

        for (String path : List.of("absolute", "up/env", "up/missing", "../env", "slashed/env")) {
            assertThatThrownBy(() -> from(path, true)).as(path).hasMessageContaining("leads out of the volume");
        }
    }

    @Test
    void neither_a_pipe_nor_a_circle_nor_a_huge_file_holds_the_agent_up() throws IOException {
        HostCommand.run("mkfifo", volume.resolve("pipe").toString());
        Files.createSymbolicLink(volume.resolve("circle"), Path.of("circle"));
        Files.write(volume.resolve("huge"), new byte[2 << 20]);

        assertThatThrownBy(() -> from("pipe", true)).hasMessageContaining("is not a regular file");
        assertThatThrownBy(() -> from("circle", true)).hasMessageContaining("too many levels of symbolic links");
        assertThatThrownBy(() -> from("huge", true)).hasMessageContaining("more than 1048576 bytes");
    }
}
