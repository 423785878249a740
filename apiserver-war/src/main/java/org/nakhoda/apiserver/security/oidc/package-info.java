/** OpenID Connect: the ID tokens of one provider as credentials, and the ways to get them from it. Nothing is asked of it until it is needed. */
package org.nakhoda.apiserver.security.oidc;
