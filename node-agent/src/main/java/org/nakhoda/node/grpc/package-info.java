/** gRPC on unix sockets, by which the agent speaks with the runtime and with drivers. */
package org.nakhoda.node.grpc;
