package org.nakhoda.dist.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.config.settings.Setting;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists in a command's help only the settings that apply to it, grouped by subject. */
final class SettingsHelp {
    enum Scope {
        ALL,
        /** The command uses all settings, and refers to the help of {@code up} for them. */
        AS_UP,
        DATA_DIRECTORY;

        boolean shows(Setting setting) {
            return this == ALL || setting == Setting.DATA_DIR;
        }
    }

    private SettingsHelp() {}

    static void install(CommandSpec command, Scope scope) {
        UsageMessageSpec usage = command.usageMessage().abbreviateSynopsis(true);
        if (scope == Scope.ALL) {
            usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, SettingsHelp::grouped);
        } else if (scope == Scope.AS_UP) {
            usage.sectionMap()
                    .put(
                            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                            help -> help.optionList() + "\nThe settings of `nakhoda up --help` apply too.\n");
        }
    }

    private static String grouped(Help help) {
        CommandSpec command = help.commandSpec();
        List<OptionSpec> own = new ArrayList<>(command.options());
        StringBuilder groups = new StringBuilder();
        for (Setting.Group group : Setting.Group.values()) {
            List<OptionSpec> options = Stream.of(Setting.values())
                    .filter(setting -> setting.group() == group)
                    .flatMap(setting -> Stream.ofNullable(command.findOption("--" + setting.key())))
                    .toList();
            if (!options.isEmpty()) {
                own.removeAll(options);
                groups.append('\n').append(group.title()).append(":\n").append(help.optionListExcludingGroups(options));
            }
        }
        return help.optionListExcludingGroups(own) + groups;
    }
}
