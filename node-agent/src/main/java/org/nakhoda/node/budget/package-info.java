/** Limits on the heap that the work for all pods may use at the same time. */
package org.nakhoda.node.budget;
