/** Limits on the heap for the work of all pods, and for the rules and DNS records that the agent derives from tenants' objects. */
package org.nakhoda.node.budget;
