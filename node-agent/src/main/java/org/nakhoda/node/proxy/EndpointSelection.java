package org.nakhoda.node.proxy;

import java.util.List;
import java.util.function.Predicate;

/**
 * Which endpoints take a service port's traffic on one node, by Kubernetes' rules: ready ones; where there are none, those that
 * leave and still serve, looked for in the whole cluster and on the node apart. Hints bind only if every ready endpoint has them
 * and one means this node. Beyond these rules, endpoints of nodes that have fallen silent are passed over while others are ready.
 *
 * @param cluster for the traffic policy Cluster
 * @param local for the traffic policy Local
 */
record EndpointSelection(List<Endpoint> cluster, List<Endpoint> local) {

    static EndpointSelection of(List<Endpoint> all, ProxyNodeConfig site) {
        List<Endpoint> ready =
                Endpoint.answering(all.stream().filter(Endpoint::ready).toList());
        return new EndpointSelection(
                orLeaving(near(ready, site), all),
                orLeaving(
                        ready.stream().filter(Endpoint::local).toList(),
                        all.stream().filter(Endpoint::local).toList()));
    }

    private static List<Endpoint> orLeaving(List<Endpoint> ready, List<Endpoint> all) {
        return ready.isEmpty() ? all.stream().filter(Endpoint::leaving).toList() : ready;
    }

    private static List<Endpoint> near(List<Endpoint> ready, ProxyNodeConfig site) {
        if (ready.stream().noneMatch(endpoint -> endpoint.nodes().isEmpty())) {
            List<Endpoint> here = meant(ready, endpoint -> endpoint.nodes().contains(site.nodeName()));
            if (!here.isEmpty()) {
                return here;
            }
        }
        if (ready.stream().noneMatch(endpoint -> endpoint.zones().isEmpty())) {
            List<Endpoint> inZone = meant(ready, endpoint -> endpoint.zones().contains(site.zone()));
            if (!inZone.isEmpty()) {
                return inZone;
            }
        }
        return ready;
    }

    private static List<Endpoint> meant(List<Endpoint> ready, Predicate<Endpoint> by) {
        return ready.stream().filter(by).toList();
    }

    List<Endpoint> by(boolean localOnly) {
        return localOnly ? local : cluster;
    }

    /** Whether anybody in the cluster answers: then traffic that finds nobody here is dropped, and not refused. */
    boolean anywhere() {
        return !cluster.isEmpty();
    }
}
