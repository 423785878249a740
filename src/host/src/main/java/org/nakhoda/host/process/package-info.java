/** Host commands, pid files, and the processes that own a port. */
package org.nakhoda.host.process;
