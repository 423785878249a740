package org.nakhoda.dist.command;

import java.io.Console;
import org.nakhoda.dist.masters.MastersApi;
import org.nakhoda.dist.masters.QuorumRecovery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "masters",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Shows the masters: who leads, whose database is written, how far the others are.",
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
            description = "Lets another master lead.")
    static final class Transfer extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "who is to lead")
        private String name;

        @Override
        public Integer call() throws Exception {
            MastersApi.of(layout()).transfer(name);
            System.out.println(name + " leads.");
            return 0;
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Takes a master out for good, also one that is dead, and revokes its certificates.")
    static final class Remove extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "who is no master any more")
        private String name;

        @Override
        public Integer call() throws Exception {
            MastersApi.of(layout()).remove(name);
            System.out.println(
                    name + " is no master any more; if it still runs, stop it there with `nakhoda down --purge`.");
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
                "Lets this master go on alone when so many others are lost for good that nobody can lead.",
                "The others must never be started again with the data that they have."
            })
    static final class Alone extends ClusterCommand {
        @Option(names = "--yes", description = "do not ask")
        private boolean yes;

        @Override
        public Integer call() throws Exception {
            QuorumRecovery survivor = QuorumRecovery.in(layout());
            if (!yes && !confirmed()) {
                System.out.println("Nothing was done.");
                return 1;
            }
            survivor.leaveTheLost();
            System.out.println("This master is on its own: start it with `nakhoda up`, and let others join it.\n"
                    + "On the machines of the others: `nakhoda down --purge` before anything else.");
            return 0;
        }

        private static boolean confirmed() {
            Console console = System.console();
            return console != null
                    && "yes"
                            .equals(
                                    console.readLine(
                                            "Writes that only the other masters had will be lost, and a master that comes"
                                                    + " back as it was would be a second cluster.\nAre they lost for good? Type yes: "));
        }
    }
}
