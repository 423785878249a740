/**
 * What nodes and pods use ({@code metrics.k8s.io}), as metrics-server would tell it: the leading master asks the agents,
 * remembers what they said, and answers from memory. Reads the store, writes nothing.
 */
package org.nakhoda.apiserver.monitoring.resourcemetrics;
