/** Conventions for node certificates that the controllers share with the masters and the agent. */
package org.nakhoda.client.certificate;
