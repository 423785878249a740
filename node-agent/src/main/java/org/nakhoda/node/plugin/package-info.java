/** How drivers make themselves known to the node: by a socket in {@code plugins_registry}. What they are good for is their handlers' matter. */
package org.nakhoda.node.plugin;
