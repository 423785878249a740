/** The node's ports that serve plain HTTP without credentials: load balancers' health checks, and metrics. */
package org.nakhoda.node.http;
