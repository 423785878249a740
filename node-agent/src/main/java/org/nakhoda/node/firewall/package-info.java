/**
 * The kernel's packet filter: {@link org.nakhoda.node.firewall.NftTable} states what an nftables table is to hold, and
 * {@link org.nakhoda.node.firewall.NftTableWriter} brings the kernel's in line, a transaction for each change.
 */
package org.nakhoda.node.firewall;
