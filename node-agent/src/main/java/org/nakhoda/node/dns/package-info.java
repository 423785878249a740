/**
 * Cluster DNS, which answers as CoreDNS does with kubeadm's Corefile. The agent's {@link org.nakhoda.node.dns.ZonePublisher}
 * writes the cluster's names to a file, which the separate {@link org.nakhoda.node.dns.DnsProcess} serves.
 *
 * <p>There, {@link org.nakhoda.node.dns.DnsServer} receives queries, and
 * {@link org.nakhoda.node.dns.Resolver} answers them from the host entries, the cluster's {@link org.nakhoda.node.dns.Zone} or the
 * upstream servers. All of it runs on one event loop, so the classes have no locks unless they say otherwise.
 */
package org.nakhoda.node.dns;
