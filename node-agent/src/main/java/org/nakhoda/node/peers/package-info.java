/** What the agent's network needs to know about the cluster's Nodes. */
package org.nakhoda.node.peers;
