/**
 * The API as a JAX-RS application: {@link org.nakhoda.apiserver.jaxrs.resource resources} declare every route, {@link
 * org.nakhoda.apiserver.jaxrs.filter filters} authenticate, audit, limit and authorize, and an exception mapper writes the {@code Status}.
 *
 * <p>Jersey sees a request's method and path. The query, the headers and the body stay in the {@code ApiRequest}, and resources return an
 * {@code ApiResponse}, because Kubernetes' rules for those differ from JAX-RS': kubectl accepts a media type with an {@code @}, and
 * watches and upgraded connections outlive the resource method without holding a thread.
 *
 * <p>This package and those below it may be loaded by a class loader of their own, with the WAR's own Jersey, and then see no other library.
 */
package org.nakhoda.apiserver.jaxrs;
