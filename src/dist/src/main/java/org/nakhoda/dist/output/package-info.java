/** The terminal and the log files, protected from control characters in text that tenants and nodes wrote. */
package org.nakhoda.dist.output;
