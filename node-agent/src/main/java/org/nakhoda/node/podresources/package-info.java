/** Kubernetes' pod-resources API, by which monitors and network plugins on the node learn what containers hold. */
package org.nakhoda.node.podresources;
