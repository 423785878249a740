/** The masters of a cluster as the API server sees them: who they are, their status, and the operations on them. */
package org.nakhoda.db.membership;
