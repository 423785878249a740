/** Puts plugins together as the configuration asks for it: one profile for each scheduler's name. */
package org.nakhoda.scheduler.profile;
