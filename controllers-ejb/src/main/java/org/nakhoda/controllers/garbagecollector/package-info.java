/** Garbage collection: what becomes of objects when their owners go. */
package org.nakhoda.controllers.garbagecollector;
