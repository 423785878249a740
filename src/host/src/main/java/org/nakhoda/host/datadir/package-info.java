/** Checks, permissions, locking and removal of the data directory. */
package org.nakhoda.host.datadir;
