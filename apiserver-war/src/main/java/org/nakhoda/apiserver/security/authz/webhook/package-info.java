/** Kubernetes' AuthorizationConfiguration, and the authorization webhooks that it names. */
package org.nakhoda.apiserver.security.authz.webhook;
