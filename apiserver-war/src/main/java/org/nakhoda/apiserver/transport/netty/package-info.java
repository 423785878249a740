/**
 * The API's own port: TLS, HTTP/1.1, HTTP/2 and upgraded connections, by Netty. It hands requests to the JAX-RS application and
 * knows nothing of what they mean.
 *
 * <p>Everything about one connection happens on that connection's thread, which never waits; classes that other threads may
 * call say so. These threads and the workers are not the application server's: no CDI scope, transaction or {@code java:comp} is
 * there.
 */
package org.nakhoda.apiserver.transport.netty;
