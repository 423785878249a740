/** The JAX-RS application and Jersey's handler before it. It may be loaded apart, with a Jersey of the WAR's own, and sees no other library then. */
package org.nakhoda.apiserver.jaxrs;
