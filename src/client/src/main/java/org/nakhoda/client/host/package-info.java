/** A machine's data folder, ports and processes, as the launcher and a master in an application server both need them. */
package org.nakhoda.client.host;
