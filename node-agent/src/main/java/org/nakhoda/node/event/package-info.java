/** Events about pods and their containers, and about other objects that the node cannot use. */
package org.nakhoda.node.event;
