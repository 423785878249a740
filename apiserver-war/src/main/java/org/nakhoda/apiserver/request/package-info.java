/** One request's way: what HTTP and the in-VM client both turn into, and the services that the JAX-RS filters need. */
package org.nakhoda.apiserver.request;
