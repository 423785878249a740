/** Latencies, request counts and the resource usage of processes. */
package org.nakhoda.bench.measure;
