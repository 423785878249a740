/** Changes what running containers may use: first the node grants a pod's new size, then the kernel is told. */
package org.nakhoda.node.resize;
