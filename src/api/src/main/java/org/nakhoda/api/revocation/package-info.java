/** The inventory of client certificates, their revocations, and the rule by which masters and agents reject a certificate. */
package org.nakhoda.api.revocation;
