package org.nakhoda.node.dns;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.xbill.DNS.Name;

/**
 * What DNS needs of a Service and its EndpointSlices. Names are in lower case.
 *
 * @param clusterIps empty for a headless Service and for an ExternalName
 */
record ServiceEntry(
        String namespace,
        String name,
        Optional<Name> externalName,
        List<IpAddress> clusterIps,
        List<Port> ports,
        List<Slice> slices) {

    record Port(String name, String protocol, int number) {
        /** Stands in where there are no ports, so that the addresses are still found. It has no SRV record. */
        static final Port NONE = new Port("", "", -1);

        /** An empty argument matches everything. */
        boolean matches(String wantedName, String wantedProtocol) {
            return (wantedName.isEmpty() || wantedName.equals(name))
                    && (wantedProtocol.isEmpty() || wantedProtocol.equals(protocol));
        }
    }

    /** @param members the ready endpoints */
    record Slice(List<Port> ports, List<Member> members) {}

    /** @param label the endpoint's host name, or else its address with dashes */
    record Member(String label, IpAddress address) {}
}
