/**
 * NetworkPolicies, enforced for the node's own pods. {@link org.nakhoda.node.policy.PolicyRuleset} decides, from policies, pods
 * and namespaces, what an nftables table is to hold; {@link org.nakhoda.node.policy.PolicyEnforcer} follows the cluster,
 * applies it, and lets a new pod's containers start once it is in force.
 */
package org.nakhoda.node.policy;
