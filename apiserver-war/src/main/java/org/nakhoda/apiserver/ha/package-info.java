/** The API server's part of high availability: forwarding writes to the leader, and membership of masters. */
package org.nakhoda.apiserver.ha;
