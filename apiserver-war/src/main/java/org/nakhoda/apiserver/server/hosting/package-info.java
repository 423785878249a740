/** The WAR's life in an application server: what the launcher would have done before it, and that nothing stays after it. */
package org.nakhoda.apiserver.server.hosting;
