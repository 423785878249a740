package org.nakhoda.client.meta;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import java.util.Optional;

/** Tells nodes with Nakhoda's agent from those with a stock kubelet, which has no DNS server and no directory volumes. */
public final class NodeAgents {
    /** The end of the agent's {@code kubeletVersion}. */
    public static final String VERSION_SUFFIX = "+nakhoda";

    private NodeAgents() {}

    /** False for a node that has not reported a version yet. */
    public static boolean runsStockKubelet(Node node) {
        return Optional.ofNullable(node.getStatus())
                .map(NodeStatus::getNodeInfo)
                .map(NodeSystemInfo::getKubeletVersion)
                .filter(version -> !version.isEmpty() && !version.contains(VERSION_SUFFIX))
                .isPresent();
    }
}
