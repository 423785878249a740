/** How a machine comes to know a cluster by a token, and is admitted as a master. Only API servers are asked. */
package org.nakhoda.host.join;
