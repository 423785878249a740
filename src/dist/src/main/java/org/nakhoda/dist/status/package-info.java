/** The health and readiness of the cluster's processes on this machine, for {@code status} and {@code up}. */
package org.nakhoda.dist.status;
