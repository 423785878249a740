/** Periodic comparison of a follower's database with the leader's, to detect and repair silent corruption. */
package org.nakhoda.db.ha.consistency;
