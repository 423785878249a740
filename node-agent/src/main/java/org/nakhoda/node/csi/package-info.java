/**
 * Volumes of CSI drivers: the drivers' registration, and the way of each volume into a pod and out of it.
 *
 * <pre>
 * written down --> in volumesInUse --> attached --> staged (once a node) --> published (once a pod) --> republished, expanded
 *   --> unpublished --> unstaged (after the last pod) --> forgotten --> out of volumesInUse
 * </pre>
 *
 * What is mounted is never deleted from: folders go one by one, and only when they are empty.
 */
package org.nakhoda.node.csi;
