/** Dynamic resource allocation: which devices there are, which are taken, and the search for those that claims ask for. No I/O. */
package org.nakhoda.scheduler.device;
