/** When to try again after a failure. */
package org.nakhoda.db.retry;
