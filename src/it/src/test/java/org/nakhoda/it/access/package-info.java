/**
 * Who may do what: every route of the API is requested as every kind of caller, at every master, and the responses are checked against
 * the table in {@code access.txt}. The server's own discovery lists the routes, so a new route without a row fails.
 */
package org.nakhoda.it.access;
