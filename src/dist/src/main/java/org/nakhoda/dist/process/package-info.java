/** The build's files, and the command lines of the processes that run a cluster on this machine. */
package org.nakhoda.dist.process;
