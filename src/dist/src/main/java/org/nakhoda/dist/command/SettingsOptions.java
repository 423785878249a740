package org.nakhoda.dist.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.HostDefaults;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.resolver.SettingsResolver;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.process.PidFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** One option for each {@link Setting}, made from the settings themselves, and {@code --config}. */
final class SettingsOptions {
    private static final String CONFIG = "--config";

    private SettingsOptions() {}

    static void addTo(CommandSpec command, SettingsHelp.Scope scope) {
        command.addOption(OptionSpec.builder(CONFIG)
                .type(Path.class)
                .paramLabel("FILE")
                .description(
                        "Settings file. Default: DATA_DIR/nakhoda.properties, or else /etc/nakhoda/nakhoda.properties.")
                .build());
        for (Setting setting : Setting.values()) {
            if (Setting.HOSTED.contains(setting)) {
                continue;
            }
            boolean flag = setting.defaultValue().equals("false");
            String standard = setting.defaultValue().isEmpty() || flag ? "" : " Default: " + setting.defaultValue();
            command.addOption(OptionSpec.builder("--" + setting.key())
                    .type(String.class)
                    .hidden(!scope.shows(setting))
                    .arity(flag ? "0..1" : "1")
                    .fallbackValue(flag ? "true" : "")
                    .paramLabel(flag ? "BOOLEAN" : "VALUE")
                    .description((setting.description() + standard).replace("%", "%%"))
                    .build());
        }
    }

    private static Map<Setting, String> flags(List<ParseResult> parsed) {
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            String name = "--" + setting.key();
            parsed.stream()
                    .filter(each -> each.hasMatchedOption(name))
                    .findFirst()
                    .ifPresent(each -> flags.put(setting, each.matchedOptionValue(name, "")));
        }
        return flags;
    }

    /** @param parsed the first that names an option counts */
    static Settings settings(List<ParseResult> parsed) {
        SettingsResolver resolver = new SettingsResolver(System.getenv(), HostDefaults.current());
        resolver.unknownVariables()
                .forEach(name -> System.err.println("warning: " + name + " is not a known setting and is ignored"));
        resolver.repeatedKeys(flags(parsed), file(parsed))
                .forEach(warning -> System.err.println("warning: " + warning));
        return running(layout(parsed))
                .map(running -> resolver.resolve(flags(parsed), file(parsed), running))
                .orElseGet(() -> resolver.resolveStopped(flags(parsed), file(parsed)));
    }

    private static Optional<Settings> running(DataDirectoryLayout layout) {
        if (new PidFile(layout.run(), PidFile.SUPERVISOR).running().isEmpty()) {
            return Optional.empty();
        }
        try {
            return SettingsFile.readIfThere(layout.settingsFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For commands that ask a cluster which is there: only its data folder matters. */
    static DataDirectoryLayout layout(List<ParseResult> parsed) {
        return new DataDirectoryLayout(
                new SettingsResolver(System.getenv(), HostDefaults.current()).dataDir(flags(parsed), file(parsed)));
    }

    private static Optional<Path> file(List<ParseResult> parsed) {
        return parsed.stream()
                .filter(each -> each.hasMatchedOption(CONFIG))
                .findFirst()
                .map(each -> each.matchedOptionValue(CONFIG, (Path) null));
    }
}
