/** A scheduler's life in a cluster: its informers, its threads, and all its parts put together. */
package org.nakhoda.scheduler.run;
