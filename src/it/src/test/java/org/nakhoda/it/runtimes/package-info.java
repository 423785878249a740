/** A node on other runtimes than the host's, and with registries: all of them real, and on the machine itself. */
package org.nakhoda.it.runtimes;
