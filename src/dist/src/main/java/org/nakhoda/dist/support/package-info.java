/** {@code nakhoda support-bundle}: what helps to diagnose a cluster, without its secrets. */
package org.nakhoda.dist.support;
