/** Authentication, authorization, credentials and the audit log. */
package org.nakhoda.apiserver.security;
