/** Priority classes (scheduling.k8s.io), and the kinds by which the scheduler explains itself. */
package org.nakhoda.api.scheduling;
