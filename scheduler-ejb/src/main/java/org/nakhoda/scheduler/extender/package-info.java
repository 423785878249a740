/** Kubernetes' scheduler extenders: servers that are asked over HTTP after the plugins. */
package org.nakhoda.scheduler.extender;
