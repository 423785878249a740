/** This machine: its packages, kernel, commands and what it allows. */
package org.nakhoda.dist.host;
