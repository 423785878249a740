package org.nakhoda.node.deviceplugin;

import java.util.Collections;
import java.util.Set;

/**
 * A device as its plugin last listed it.
 *
 * @param nodes the NUMA nodes that it is near; none if the plugin does not say
 */
public record PluginDevice(String id, boolean healthy, Set<Integer> nodes) {
    boolean isNear(Set<Integer> some) {
        return !Collections.disjoint(nodes, some);
    }
}
