/** Kubernetes' static CPU manager: whole processors for containers of Guaranteed pods, and the rest for all others. */
package org.nakhoda.node.cpu;
