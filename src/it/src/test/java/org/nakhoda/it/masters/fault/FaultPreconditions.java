package org.nakhoda.it.masters.fault;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.it.masters.topology.MasterNode;
import org.nakhoda.it.masters.topology.MastersCluster;

/** What a fault cannot do without; each tells what is missing, and nothing if all is there. */
final class FaultPreconditions {
    private FaultPreconditions() {}

    static Optional<String> masters(int fewest, MastersCluster cluster) {
        return cluster.masters().size() >= fewest ? Optional.empty() : Optional.of("needs " + fewest + " masters");
    }

    static Optional<String> processes(Function<MasterNode, List<ProcessHandle>> part, MastersCluster cluster) {
        return cluster.masters().stream().map(part).anyMatch(List::isEmpty)
                ? Optional.of("the masters have no such processes")
                : Optional.empty();
    }

    static Optional<String> sharedDatabase(MastersCluster cluster) {
        return cluster.sharedDatabase().isPresent() ? Optional.empty() : Optional.of("every master has a database");
    }

    static Optional<String> ownDatabases(MastersCluster cluster) {
        return cluster.sharedDatabase().map(shared -> "the masters share a database");
    }
}
