/**
 * What the JAX-RS application is built from. These types are outside the package {@code jaxrs}, because that one may have a class loader
 * of its own.
 */
package org.nakhoda.apiserver.routing;
