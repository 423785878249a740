/** The real WAR, deployed by Arquillian. That takes one adapter only, so each further server has a test process of its own. */
package org.nakhoda.it.deployment;
