/** The controller manager as an EJB, whose timers drive the controllers' periodic work. */
package org.nakhoda.controllers.ejb;
