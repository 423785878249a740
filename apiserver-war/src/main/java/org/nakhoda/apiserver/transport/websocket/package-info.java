/** Watches and logs over WebSocket (RFC 6455), for browsers: the handshake, and where one message ends. The engine makes the frames. */
package org.nakhoda.apiserver.transport.websocket;
