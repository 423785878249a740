/** The group {@code storagemigration.k8s.io}. */
package org.nakhoda.api.storagemigration;
