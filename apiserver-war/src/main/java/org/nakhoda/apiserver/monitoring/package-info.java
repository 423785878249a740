/** Health checks, Prometheus metrics and the resource metrics API. */
package org.nakhoda.apiserver.monitoring;
