/**
 * Where everything is put together: opens the store, deploys the JAX-RS application over it, makes the cluster's default objects, and
 * tells the components when they may work.
 */
package org.nakhoda.apiserver.server;
