/** Why a pod is where it is, and what would happen if the cluster were another. */
package org.nakhoda.scheduler.explain;
