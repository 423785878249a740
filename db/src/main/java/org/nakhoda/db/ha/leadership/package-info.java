/** A leader's term: fencing the previous leader, promoting the database, the lease for linearizable reads, and the handover. */
package org.nakhoda.db.ha.leadership;
