/** The WAR as it is, in an application server that the launcher has not prepared. */
package org.nakhoda.it.deployment;
