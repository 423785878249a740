/** What the application server calls: the start and the end of the master, and the API at the server's own HTTP port. */
package org.nakhoda.apiserver.transport.servlet;
