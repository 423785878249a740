/** What Nakhoda keeps on a machine: the data directory, the PKI, processes, and joining a cluster. */
package org.nakhoda.host;
