/** Exponential backoff for retry loops and work queues. */
package org.nakhoda.api.retry;
