/** Keeps the inventory of client certificates, and rejects those that are revoked. */
package org.nakhoda.apiserver.security.revocation;
