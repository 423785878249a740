/** Kubernetes' admission plugins that are off unless {@code enable-admission-plugins} names them. */
package org.nakhoda.apiserver.admission.optional;
