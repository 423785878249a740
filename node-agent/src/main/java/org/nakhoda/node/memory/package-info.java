/** Kubernetes' static memory manager: containers of Guaranteed pods take their memory from as few NUMA nodes as have it. */
package org.nakhoda.node.memory;
