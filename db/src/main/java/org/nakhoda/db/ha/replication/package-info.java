/** How a follower keeps a copy of the leader's data: its PostgreSQL standby, and the stream of changes for its memory. */
package org.nakhoda.db.ha.replication;
