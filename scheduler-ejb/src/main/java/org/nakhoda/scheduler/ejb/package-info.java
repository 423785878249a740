/** The scheduler as an EJB, whose timers drive its periodic work. */
package org.nakhoda.scheduler.ejb;
