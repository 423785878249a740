/** The node's part of dynamic resource allocation: drivers prepare the devices that the scheduler has given to a pod's claims. */
package org.nakhoda.node.dra;
