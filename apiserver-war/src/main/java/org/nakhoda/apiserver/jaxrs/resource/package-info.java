/**
 * Every route of the API, as JAX-RS resources. There is no class per Kubernetes kind: the templates match all kinds, and the registry looks
 * the kind up in the catalogue.
 *
 * <pre>
 * /api/{version}, /apis/{group}/{version}             GroupVersionResource
 *     [/watch][/namespaces/{namespace}]/{resource}    CollectionResource
 *         /{name}                                     ObjectResource
 *             /{subresource}                          SubresourceResource
 *             /proxy/...                              ProxyResource
 * </pre>
 *
 * <p>The variables {@code group}, {@code version}, {@code watch}, {@code namespace}, {@code resource}, {@code name} and {@code subresource}
 * become the {@code RequestInfo}, by which a request is authorized. They are declared on sub-resource locators, because JAX-RS records a
 * method's own variables only if the HTTP method matches too.
 */
package org.nakhoda.apiserver.jaxrs.resource;
