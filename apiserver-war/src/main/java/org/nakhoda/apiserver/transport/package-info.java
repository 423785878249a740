/** The three ways into the API server: Netty, the servlet container and in-process calls. */
package org.nakhoda.apiserver.transport;
