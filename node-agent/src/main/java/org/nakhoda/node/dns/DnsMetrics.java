package org.nakhoda.node.dns;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/** Queries and responses under CoreDNS's metric names, for one server block with the root zone, as in kubeadm's Corefile. */
final class DnsMetrics {
    private static final String SERVER = "dns://:53";
    private static final String ZONE = ".";

    /** Other types share one series, because clients choose them. */
    private static final Set<Integer> TYPES = Set.of(
            Type.A,
            Type.AAAA,
            Type.CNAME,
            Type.MX,
            Type.NS,
            Type.PTR,
            Type.SOA,
            Type.SRV,
            Type.TXT,
            Type.HTTPS,
            Type.ANY);

    private final Counter requests;
    private final Counter responses;
    private final Histogram durations;
    private final Counter cacheRequests;
    private final Counter cacheHits;
    private final Counter cacheMisses;

    DnsMetrics(MetricRegistry registry) {
        requests = registry.counter(
                "coredns_dns_requests_total", "Number of queries.", "server", "zone", "proto", "family", "type");
        responses = registry.counter(
                "coredns_dns_responses_total", "Number of responses, by response code.", "server", "zone", "rcode");
        durations = registry.histogram(
                "coredns_dns_request_duration_seconds",
                "Time to answer a query, in seconds.",
                Buckets.exponential(0.00025, 2, 16),
                "server",
                "zone");
        cacheRequests = registry.counter(
                "coredns_cache_requests_total",
                "Number of lookups in the cache of upstream responses.",
                "server",
                "zones");
        cacheHits = registry.counter(
                "coredns_cache_hits_total", "Number of lookups that the cache answered.", "server", "zones", "type");
        cacheMisses = registry.counter(
                "coredns_cache_misses_total", "Number of lookups that were forwarded.", "server", "zones");
    }

    /** @param began by {@link System#nanoTime} */
    void answered(Message query, InetAddress from, boolean tcp, int rcode, long began) {
        int type = query.getQuestion() == null ? 0 : query.getQuestion().getType();
        requests.labelValues(
                        SERVER,
                        ZONE,
                        tcp ? "tcp" : "udp",
                        from instanceof Inet4Address ? "1" : "2",
                        TYPES.contains(type) ? Type.string(type) : "other")
                .inc();
        responses.labelValues(SERVER, ZONE, Rcode.string(rcode)).inc();
        durations.labelValues(SERVER, ZONE).observe(MetricRegistry.secondsSince(began));
    }

    void lookedUp(Optional<Reply> cached) {
        cacheRequests.labelValues(SERVER, ZONE).inc();
        if (cached.isEmpty()) {
            cacheMisses.labelValues(SERVER, ZONE).inc();
        } else {
            cacheHits
                    .labelValues(SERVER, ZONE, cached.get().answer().isEmpty() ? "denial" : "success")
                    .inc();
        }
    }
}
