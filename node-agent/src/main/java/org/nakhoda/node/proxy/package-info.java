/**
 * The service proxy: Services, EndpointSlices and the host ports of pods become one nftables table for each family of addresses.
 *
 * <pre>
 *   objects ──ServiceTable──> ServicePort ──EndpointChoice, ServiceRules──> Rules ──Ruleset──> script ──RulesetStore──> kernel
 * </pre>
 *
 * All but the last step is pure. Each service owns its {@link org.nakhoda.node.proxy.NftRulesOfOwner}, so that a change costs what that
 * service has.
 */
package org.nakhoda.node.proxy;
