package org.nakhoda.dist.command;

import java.io.Console;
import org.nakhoda.dist.masters.MastersApi;
import org.nakhoda.dist.masters.QuorumRecovery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "masters",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda masters", "  nakhoda masters transfer master-2"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "List the masters with their roles and replication lag.",
        subcommands = {MastersCommand.Transfer.class, MastersCommand.Remove.class, MastersCommand.Alone.class})
final class MastersCommand extends ClusterCommand {
    @Override
    public Integer call() throws Exception {
        System.out.print(MastersApi.of(layout()).table());
        return 0;
    }

    @Command(
            name = "transfer",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Transfer leadership to another master.")
    static final class Transfer extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the new leader.")
        private String name;

        @Override
        public Integer call() throws Exception {
            MastersApi.of(layout()).transfer(name);
            System.out.println(name + " is now the leader.");
            return 0;
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Permanently remove a master, running or not, and revoke its certificates.")
    static final class Remove extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the master to remove.")
        private String name;

        @Override
        public Integer call() throws Exception {
            MastersApi.of(layout()).remove(name);
            System.out.println(
                    name + " is no longer a master; if it is still running, stop it with `nakhoda down --purge`"
                            + " on its machine.");
            System.out.println(
                    "Its certificates are revoked, and with them the kubeconfigs from that machine. Its copies of the cluster's CA keys stay valid.");
            return 0;
        }
    }

    @Command(
            name = "alone",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = {
                "Recover from a permanent loss of quorum by making this the only master.",
                "The others must never be started again with their old data."
            })
    static final class Alone extends ClusterCommand {
        @Option(names = "--yes", description = "Do not ask for confirmation.")
        private boolean yes;

        @Override
        public Integer call() throws Exception {
            QuorumRecovery survivor = QuorumRecovery.in(layout());
            if (!yes && !confirmed()) {
                System.out.println("Cancelled.");
                return 1;
            }
            survivor.leaveTheLost();
            System.out.println("This is now the only master: start it with `nakhoda up`, then join new masters.\nOn"
                    + " the former masters, run `nakhoda down --purge` before anything else.");
            return 0;
        }

        private static boolean confirmed() {
            Console console = System.console();
            return console != null
                    && "yes"
                            .equals(console.readLine("Writes that reached only the other masters will be lost, and"
                                    + " a master that restarts with its old data would form a second"
                                    + " cluster.\nAre the other masters permanently lost? Type yes: "));
        }
    }
}
