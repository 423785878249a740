/** The end of the machine, for which pods are given time. */
package org.nakhoda.node.shutdown;
