/** {@code nakhoda user}: people with a client certificate and a role. */
package org.nakhoda.dist.user;
