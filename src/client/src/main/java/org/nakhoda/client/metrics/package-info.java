/** The registry of a component's Prometheus metrics, and the metrics that every process has. */
package org.nakhoda.client.metrics;
