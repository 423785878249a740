/** The JAX-RS application, through which all HTTP comes in: from a request as an engine has read it to the answer that it is to write. */
package org.nakhoda.apiserver.transport.http;
