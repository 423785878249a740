/** The machine's processors and memory, and Kubernetes' topology manager, which has a container's resources lie on the same NUMA nodes. */
package org.nakhoda.node.topology;
