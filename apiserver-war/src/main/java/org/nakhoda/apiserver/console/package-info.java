/**
 * What browsers need besides the API: the console's files, logging in and out, the session's cookie in the place of a credential, pods'
 * ports, and what keeps other sites and pods' pages away from all of it.
 */
package org.nakhoda.apiserver.console;
