package org.nakhoda.node.pod;

import java.util.List;

/**
 * What pods are told about the node they run on.
 *
 * @param addresses an IPv6 one may follow the one that everybody uses
 * @param runtimeName of the container runtime, which begins the ids of its containers in statuses
 */
public record NodeInfoForPods(String name, List<String> addresses, String runtimeName) {}
