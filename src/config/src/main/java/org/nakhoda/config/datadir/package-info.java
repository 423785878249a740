/** The paths inside the data directory, and how its private files are written. */
package org.nakhoda.config.datadir;
