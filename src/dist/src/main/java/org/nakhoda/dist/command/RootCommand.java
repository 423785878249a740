package org.nakhoda.dist.command;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.VersionCheck;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code nakhoda}. Exit codes: 0 done, 1 not done, 2 wrong usage or settings. */
@Command(
        name = "nakhoda",
        mixinStandardHelpOptions = true,
        version = "nakhoda " + VersionCheck.OURS,
        description = "Run and manage a Kubernetes cluster on this machine.",
        footer = {
            "",
            "Every setting is a flag (--api-port 6443), an environment variable (NAKHODA_API_PORT) and a key in a properties file (api-port=6443). `nakhoda up --help` lists them.",
            "",
            "In a source tree, `nakhoda build` builds, `nakhoda test` runs the tests and `nakhoda package` builds a tar archive and a Debian package."
        },
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            ConsoleCommand.class,
            JoinCommand.class,
            TokenCommand.class,
            MastersCommand.class,
            NodesCommand.class,
            DrainCommand.class,
            RemoveCommand.class,
            WhyCommand.class,
            WhatIfCommand.class,
            DemoCommand.class,
            DoctorCommand.class,
            StatusCommand.class,
            LogsCommand.class,
            SupportBundleCommand.class,
            MonitoringCommand.class,
            KubeconfigCommand.class,
            UserCommand.class,
            CertificateCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            CompletionCommand.class,
            PrepareCommand.class,
            PackageCommand.class
        })
public final class RootCommand {
    private static final int FAILED = 1;
    private static final int MISUSED = 2;
    private static final int HELP_WIDTH = 120;

    public static int execute(String... arguments) {
        CommandLine line = commandLine();
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (failure instanceof InvalidSettingsException invalid) {
                System.err.println(invalid.getMessage());
                return MISUSED;
            }
            if (failure instanceof UserErrorException
                    || failure instanceof GeneralSecurityException && failure.getMessage() != null) {
                System.err.println(failure.getMessage());
            } else if (failure instanceof IOException fault) {
                System.err.println(explain(fault));
            } else {
                failure.printStackTrace();
            }
            return FAILED;
        });
        if (arguments.length == 0) {
            line.usage(System.out);
            return MISUSED;
        }
        return line.execute(arguments);
    }

    static CommandLine commandLine() {
        CommandLine line = new CommandLine(new RootCommand());
        addSettings(line);
        return line.setUsageHelpWidth(HELP_WIDTH);
    }

    private static void addSettings(CommandLine line) {
        line.getSubcommands().values().forEach(sub -> {
            if (sub.getCommand() instanceof ClusterCommand command) {
                SettingsOptions.addTo(sub.getCommandSpec(), command.settingsInHelp());
                SettingsHelp.install(sub.getCommandSpec(), command.settingsInHelp());
            }
            addSettings(sub);
        });
    }

    /** What the machine refused, in a line. Java's own messages of refused files are often the file's name alone. */
    static String explain(IOException fault) {
        if (fault instanceof AccessDeniedException denied) {
            return "nakhoda: " + denied.getFile() + ": permission denied; run this as the user who owns it, or as root";
        }
        if (fault instanceof NoSuchFileException missing) {
            return "nakhoda: " + missing.getFile() + ": no such file or directory";
        }
        return "nakhoda: " + (fault.getMessage() == null ? fault.toString() : fault.getMessage());
    }
}
