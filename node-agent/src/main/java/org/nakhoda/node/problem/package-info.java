/** Troubles of the machine itself, as conditions and events of its node, under the names that Kubernetes' node problem detector gives them. */
package org.nakhoda.node.problem;
