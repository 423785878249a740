/** The JAX-RS filters that every API request passes. {@link org.nakhoda.apiserver.jaxrs.filter.FilterChain} lists them in order. */
package org.nakhoda.apiserver.jaxrs.filter;
