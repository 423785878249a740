/** Who is logged in to the console: sessions, and the tickets that begin one. They are kept in Secrets, and know nothing of HTTP. */
package org.nakhoda.apiserver.console.session;
