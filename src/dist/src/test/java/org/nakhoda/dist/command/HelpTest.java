package org.nakhoda.dist.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.host.process.HostCommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class HelpTest {
    private static final Path REFERENCE = Path.of("../site/markdown/commands.md");

    private final CommandLine root = RootCommand.commandLine();

    @Test
    void a_command_shows_only_the_settings_that_apply_and_accepts_the_others() {
        assertThat(help("console")).contains("--data-dir", "--port").doesNotContain("--api-port");
        assertThat(root.parseArgs("console", "--api-port", "7443").subcommand().hasMatchedOption("--api-port"))
                .isTrue();
    }

    @Test
    void up_shows_each_setting_under_its_subject() {
        assertThat(help("up")).containsSubsequence("Networking:", "--cluster-cidr", "DNS:", "--dns-upstreams", "Node:");
    }

    @Test
    void every_command_has_an_example() {
        assertThat(visible(root)).allSatisfy(command -> assertThat(command.getUsageMessage(Ansi.OFF))
                .containsSubsequence("Examples:", "nakhoda " + command.getCommandName()));
    }

    @Test
    void bash_completes_commands_and_their_options(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("completion"), AutoComplete.bash("nakhoda", root));

        assertThat(complete(script, "nakhoda doc")).isEqualTo("doctor");
        assertThat(complete(script, "nakhoda up --tls")).isEqualTo("--tls-san");
    }

    /** {@code -Dupdate.reference=true} writes the page. */
    @Test
    void the_manuals_command_reference_is_the_help_text() throws IOException {
        String page =
                "# Command reference\n\nThis page is generated from `nakhoda --help`. The exit code is 0 for success, 1 for a failure, and 2 for wrong usage or settings.\n"
                        + "[Operations](operations.md#settings) says more about the settings.\n"
                        + sections(root);
        if (Boolean.getBoolean("update.reference")) {
            Files.writeString(REFERENCE, page);
        }

        assertThat(Files.readString(REFERENCE))
                .as("outdated; run this test with -Dupdate.reference=true")
                .isEqualTo(page);
    }

    @Test
    void the_manual_describes_every_setting() throws IOException {
        String manual = Files.readString(REFERENCE.resolveSibling("operations.md"))
                + Files.readString(REFERENCE.resolveSibling("servers.md"));

        assertThat(Stream.of(Setting.values()).map(Setting::key).filter(key -> !manual.contains("`" + key + "`")))
                .isEmpty();
    }

    private static String sections(CommandLine command) {
        String help = command.getUsageMessage(Ansi.OFF);
        if (command.getCommand() instanceof JoinCommand) { // its settings are those of up
            help = help.replaceFirst("(?s)\nGeneral:.*\nExamples:", "\n(the settings of nakhoda up)\n\nExamples:");
        }
        return "\n## " + command.getCommandSpec().qualifiedName() + "\n\n```\n"
                + help.replaceAll("(?m) +$", "").replaceAll("(?m)^ +-(h, --help|V, --version) .*\n", "") + "```\n"
                + visible(command).map(HelpTest::sections).collect(Collectors.joining());
    }

    private static Stream<CommandLine> visible(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden());
    }

    private String help(String command) {
        return root.getSubcommands().get(command).getUsageMessage(Ansi.OFF);
    }

    private static String complete(Path script, String line) throws IOException {
        String request = "source \"$0\"; COMP_LINE=$1; COMP_WORDS=($1); COMP_CWORD=$((${#COMP_WORDS[@]} - 1));"
                + " _complete_nakhoda 2>/dev/null; echo \"${COMPREPLY[@]}\"";
        return HostCommand.run("bash", "-c", request, script.toString(), line).strip();
    }
}
