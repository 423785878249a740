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
    private static final Path REFERENCE = Path.of("../site/markdown/reference");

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

    @Test
    void the_manuals_command_reference_is_the_help_text() throws IOException {
        String introduction = """
                # Command reference

                This page is generated from `nakhoda --help`. The exit code is 0 for success, 1 for a failure, and 2 for wrong usage or settings.
                Commands that act on a cluster also take `--data-dir=DIR`, and `--config=FILE` for the [settings file](../how-to/configure.md).
                """;

        assertGenerated("commands.md", introduction + sections(root));
    }

    @Test
    void the_manuals_settings_reference_is_generated_from_the_settings() throws IOException {
        String introduction = """
                # Settings

                This page is generated from the class `Setting`. Each setting is a flag (`--api-port 7443`), an environment variable (`NAKHODA_API_PORT`) and a key
                in the settings file (`api-port=7443`); see [Configure a cluster](../how-to/configure.md). The last group applies only to the WAR in
                [your own application server](../how-to/application-server.md).
                """;

        assertGenerated(
                "settings.md",
                introduction
                        + Stream.of(Setting.Group.values()).map(HelpTest::table).collect(Collectors.joining()));
    }

    /** {@code -Dupdate.reference=true} writes the page. */
    private static void assertGenerated(String name, String content) throws IOException {
        Path page = REFERENCE.resolve(name);
        if (Boolean.getBoolean("update.reference")) {
            Files.writeString(page, content);
        }
        assertThat(Files.readString(page))
                .as("%s is outdated; run this test with -Dupdate.reference=true", name)
                .isEqualTo(content);
    }

    private static String table(Setting.Group group) {
        return Stream.of(Setting.values())
                .filter(setting -> setting.group() == group)
                .map(setting -> "| `%s` | %s%s |\n"
                        .formatted(
                                setting.key(),
                                setting.description().replaceAll("[*<|]", "\\\\$0"),
                                setting.defaultValue().isEmpty() ? "" : " Default: `" + setting.defaultValue() + "`."))
                .collect(Collectors.joining(
                        "", "\n## " + group.title() + "\n\n| Setting | Description |\n|---|---|\n", ""));
    }

    /** The help of a command and its subcommands, without the settings and the options that all commands have. */
    private static String sections(CommandLine command) {
        String help = command.getUsageMessage(Ansi.OFF)
                .replaceAll("(?m) +$", "")
                .replaceFirst("(?s)\nGeneral:.*\nExamples:", "\n(all settings)\n\nExamples:")
                .replaceAll("(?m)^ +(-h, --help|-V, --version|--config=|--data-dir=).*\n( {12,}.*\n)*", "");
        return "\n## " + command.getCommandSpec().qualifiedName() + "\n\n```text\n" + help + "```\n"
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
