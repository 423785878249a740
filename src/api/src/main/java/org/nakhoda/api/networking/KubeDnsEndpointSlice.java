package org.nakhoda.api.networking;

/**
 * The EndpointSlice that gives the Service {@code kube-dns} its own cluster IP as an endpoint. Every node has that address, so another
 * service proxy delivers queries to the node instead of rejecting them. A node with a stock kubelet lacks that address, so
 * while there is one, the slice lists nodes' own addresses with {@link #REMOTE_PORT} instead. The built-in proxy ignores the slice.
 */
public final class KubeDnsEndpointSlice {
    public static final String NAME = "kube-dns-node-local";
    public static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    public static final String MANAGER = "dns.nakhoda.org";

    /** Where a node that the slice lists answers the queries of other nodes. */
    public static final int REMOTE_PORT = 10053;

    private KubeDnsEndpointSlice() {}
}
