package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.node.peers.NodeSummaries;

/**
 * Where a node answers the queries of nodes that have no DNS server, and whose queries. The agent hands this to the {@link DnsProcess} in
 * a file beside the zone, which exists only while the {@link KubeDnsEndpointSlice} lists the node.
 *
 * @param allowed the pod networks and the nodes' addresses. The port is on the machine's own address, and must not be an open resolver.
 */
public record RemoteClients(IpAddress address, List<IpPrefix> allowed) {
    private static final ObjectName SLICE = new ObjectName("kube-system", KubeDnsEndpointSlice.NAME);

    /** Whether a change of this slice may change the result of {@link #of}. */
    public static boolean dependOn(EndpointSlice slice) {
        return ObjectName.of(slice).equals(SLICE);
    }

    /** @return empty unless the slice lists this node */
    public static Optional<RemoteClients> of(Settings settings, Lister<EndpointSlice> slices, NodeSummaries nodes) {
        if (slices.get(SLICE).stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .noneMatch(endpoint -> endpoint.getAddresses().contains(settings.nodeAddress()))) {
            return Optional.empty();
        }
        Stream<IpPrefix> machines = nodes.all().stream()
                .flatMap(node -> Stream.ofNullable(node.getStatus()))
                .flatMap(status -> status.getAddresses().stream())
                .filter(address -> "InternalIP".equals(address.getType()))
                .flatMap(address -> IpAddress.tryParse(address.getAddress()).stream())
                .map(IpPrefix::of)
                .sorted();
        return Optional.of(new RemoteClients(
                IpAddress.parse(settings.nodeAddress()),
                Stream.concat(settings.clusterCidrs().stream().map(IpRange::toPrefix), machines)
                        .toList()));
    }

    boolean allows(InetAddress client) {
        IpAddress from = IpAddress.of(client);
        return allowed.stream().anyMatch(prefix -> prefix.contains(from));
    }

    static Path file(DnsFiles files) {
        return files.zone().resolveSibling("remote-clients");
    }

    public static void write(DnsFiles files, Optional<RemoteClients> clients) throws IOException {
        if (clients.isEmpty()) {
            Files.deleteIfExists(file(files));
        } else {
            PrivateFiles.write(
                    file(files),
                    Stream.concat(Stream.of(clients.get().address), clients.get().allowed.stream())
                            .map(Object::toString)
                            .collect(Collectors.joining("\n")));
        }
    }

    static RemoteClients read(DnsFiles files) throws IOException {
        List<String> lines = Files.readAllLines(file(files));
        IpAddress address = lines.stream()
                .findFirst()
                .flatMap(IpAddress::tryParse)
                .orElseThrow(() -> new IOException(file(files) + " is corrupt"));
        return new RemoteClients(
                address,
                lines.stream()
                        .skip(1)
                        .flatMap(line -> IpPrefix.tryParse(line).stream())
                        .toList());
    }
}
