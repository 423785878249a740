/** What the kernel and the system say about the machine. */
package org.nakhoda.node.machine;
