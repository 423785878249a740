package org.nakhoda.it.access;

import java.nio.file.Path;
import java.util.List;
import org.nakhoda.it.cluster.ExtensionAddress;

/**
 * The cluster under test.
 *
 * @param kubeconfig the administrator's
 * @param masters their URLs
 * @param joinCommand what {@code nakhoda token --worker} printed
 * @param worker the name of the node for team A's pod
 * @param otherNode the name of the node for team B's pod
 * @param workerPki the directory with the worker's certificate; null if the cluster has no machines, and the nodes are only objects
 */
record Topology(
        Path kubeconfig,
        List<String> masters,
        ExtensionAddress extensions,
        String joinCommand,
        String worker,
        String otherNode,
        Path workerPki) {

    String node(Team team) {
        return team == Team.A ? worker : otherNode;
    }

    boolean hasMachines() {
        return workerPki != null;
    }

    String joinToken() {
        List<String> words = List.of(joinCommand.strip().split("\\s+"));
        return words.get(words.indexOf("--token") + 1);
    }
}
