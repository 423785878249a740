/** What the masters agree on: the leader and the membership. {@link org.nakhoda.db.raft} implements the agreement. */
package org.nakhoda.db.ha.consensus;
