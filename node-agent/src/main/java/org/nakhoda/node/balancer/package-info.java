/**
 * Pool addresses of LoadBalancer services on the link: one node answers for each, and its service proxy takes what arrives.
 * {@link org.nakhoda.node.balancer.AddressOwnerElection} decides, {@link org.nakhoda.node.balancer.ProxyNeighborAddresses} acts.
 */
package org.nakhoda.node.balancer;
