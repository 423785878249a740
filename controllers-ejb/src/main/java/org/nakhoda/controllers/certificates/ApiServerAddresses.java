package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.client.write.UntypedObjectClient;

/** Reads where the API is served. Masters cannot be watched, and certificate requests are rare, so nothing is cached. */
final class ApiServerAddresses {
    private static final String MASTERS = "/apis/nakhoda.org/v1/masters";
    private static final String SERVICE_CIDRS = "/apis/networking.k8s.io/v1/servicecidrs";

    private final UntypedObjectClient objects;

    /** @param address an IP address or a host name */
    record Master(String name, String address, int featureLevel) {}

    ApiServerAddresses(KubernetesClient client) {
        this.objects = new UntypedObjectClient(client);
    }

    List<Master> masters() {
        List<Master> masters = new ArrayList<>();
        objects.each(
                MASTERS,
                master -> masters.add(new Master(
                        master.at("/metadata/name").asString(""),
                        master.at("/spec/address").asString(""),
                        master.at("/status/featureLevel").asInt(0))));
        return masters;
    }

    List<IpPrefix> serviceRanges() {
        List<IpPrefix> ranges = new ArrayList<>();
        objects.each(SERVICE_CIDRS, object -> object.at("/spec/cidrs")
                .forEach(cidr -> IpPrefix.tryParse(cidr.asString("")).ifPresent(ranges::add)));
        return ranges;
    }
}
