/** Kubernetes' device plugins: each offers the devices of one extended resource, and says what a container needs to use them. */
package org.nakhoda.node.deviceplugin;
