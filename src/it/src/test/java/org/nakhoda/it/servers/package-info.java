/** Application servers as they come out of their archives, with the WAR copied into them. */
package org.nakhoda.it.servers;
