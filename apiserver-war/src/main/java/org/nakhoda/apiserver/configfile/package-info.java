/** Reading kube-apiserver's configuration files: errors that name the field, reloading, and the kubeconfigs of webhooks. */
package org.nakhoda.apiserver.configfile;
