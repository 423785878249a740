/** Kubernetes' conformance suite against a cluster of two machines. {@code src/it/run-conformance} runs it. */
package org.nakhoda.it.conformance;
