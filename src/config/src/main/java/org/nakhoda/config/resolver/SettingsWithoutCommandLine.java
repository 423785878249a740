package org.nakhoda.config.resolver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** The settings of a process that has no command line for them. */
public final class SettingsWithoutCommandLine {
    private SettingsWithoutCommandLine() {}

    /**
     * @param system the process's system properties
     * @return empty if the launcher has not started this process
     * @throws IllegalStateException if the file cannot be read
     * @throws org.nakhoda.config.settings.InvalidSettingsException naming every fault
     */
    public static Optional<Settings> load(Properties system) {
        String file = system.getProperty(Settings.FILE_PROPERTY);
        if (file == null || file.isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(SettingsFile.read(Path.of(file)));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the settings file " + file, e);
        }
    }

    /** Whether the settings file is the one that the launcher writes when it has prepared all else. */
    public static boolean launched(Properties system) {
        return Path.of(system.getProperty(Settings.FILE_PROPERTY, ""))
                .endsWith(new DataDirectoryLayout(Path.of("")).settingsFile());
    }

    /**
     * As the launcher would resolve them, with system properties in the place of flags.
     *
     * @throws org.nakhoda.config.settings.InvalidSettingsException naming every fault
     */
    public static Settings resolve(Properties system, SettingsResolver resolver) {
        Map<Setting, String> given = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            property(system, setting.systemProperty()).ifPresent(value -> given.put(setting, value));
        }
        return resolver.resolve(given, property(system, Settings.FILE_PROPERTY).map(Path::of));
    }

    /** The system properties that look like settings and are none. */
    public static List<String> unknown(Properties system) {
        Set<String> names = new TreeSet<>(system.stringPropertyNames());
        names.removeIf(name -> !name.startsWith("nakhoda.") || name.equals(Settings.FILE_PROPERTY));
        // for who works on the console's pages
        names.remove("nakhoda.console.folder");
        Stream.of(Setting.values()).map(Setting::systemProperty).forEach(names::remove);
        return List.copyOf(names);
    }

    private static Optional<String> property(Properties system, String name) {
        return Optional.ofNullable(system.getProperty(name)).filter(value -> !value.isBlank());
    }
}
