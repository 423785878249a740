/** The scheduler's side of the API: what it looks up in informers, and all that it writes. */
package org.nakhoda.scheduler.binding;
