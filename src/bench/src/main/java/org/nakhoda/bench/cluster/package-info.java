/** The parts of {@code ClusterLoad}: simulated nodes, the workload, and the HTTP/2 client that both use. */
package org.nakhoda.bench.cluster;
