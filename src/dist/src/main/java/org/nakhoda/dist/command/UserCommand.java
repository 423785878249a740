package org.nakhoda.dist.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.masters.JoinTokens;
import org.nakhoda.dist.output.TextTable;
import org.nakhoda.dist.user.Grant;
import org.nakhoda.dist.user.UserOperations;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "user",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda user add jane --role edit --namespace shop > jane.conf", "  nakhoda user remove jane"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Add, list and remove users with client certificates.",
        subcommands = {UserCommand.Add.class, UserCommand.ListAll.class, UserCommand.Remove.class})
final class UserCommand extends ClusterCommand {
    @Override
    public Integer call() throws Exception {
        return list(layout());
    }

    private static int list(DataDirectoryLayout layout) throws Exception {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("USER", "ROLE", "NAMESPACE")));
        new UserOperations(layout, System.err)
                .grants()
                .forEach(grant -> rows.add(List.of(
                        grant.user(), grant.role(), grant.namespace().isEmpty() ? "(all)" : grant.namespace())));
        System.out.print(TextTable.of(rows));
        return 0;
    }

    static final class Scope {
        @Option(
                names = {"-n", "--namespace"},
                required = true,
                paramLabel = "NAME",
                description = "Give the role in this namespace.")
        String namespace;

        @Option(
                names = {"-A", "--all-namespaces"},
                required = true,
                description = "Give the role in the whole cluster.")
        boolean all;
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description =
                    "Give a user a role, and print a kubeconfig with a new certificate. Earlier roles and certificates stay valid.")
    static final class Add extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "The user's name.")
        private String name;

        @Option(
                names = "--role",
                required = true,
                paramLabel = "ROLE",
                description = "A ClusterRole, such as view, edit or admin.")
        private String role;

        @ArgGroup(multiplicity = "1")
        private Scope scope;

        @Option(
                names = "--ttl",
                defaultValue = "90d",
                description = "Lifetime of the certificate. Default: ${DEFAULT-VALUE}.")
        private String ttl;

        @Override
        public Integer call() throws Exception {
            if (scope.namespace == null && !scope.all) {
                throw new UserErrorException("specify --namespace or --all-namespaces");
            }
            Grant grant = Grant.checked(name, role, Optional.ofNullable(scope.namespace));
            System.out.print(new UserOperations(layout(), System.err).add(grant, JoinTokens.lifetime(ttl)));
            return 0;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "List the roles that `nakhoda user add` has given.")
    static final class ListAll extends ClusterCommand {
        @Override
        public Integer call() throws Exception {
            return list(layout());
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description =
                    "Revoke all of a user's certificates, and remove the roles that `nakhoda user add` has given.")
    static final class Remove extends ClusterCommand {
        @Parameters(paramLabel = "NAME", description = "The user's name.")
        private String name;

        @Override
        public Integer call() throws Exception {
            new UserOperations(layout(), System.out).remove(name);
            return 0;
        }
    }
}
