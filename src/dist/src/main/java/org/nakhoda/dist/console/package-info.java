/** The way to the console: links that log in once, and a port on this machine's loopback that leads to the masters. */
package org.nakhoda.dist.console;
