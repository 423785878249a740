package org.nakhoda.node.topology;

/** What a {@link HintProvider} has allocated to a container. */
public interface ContainerAllocation {
    ExclusiveResourceRequest demand();
}
