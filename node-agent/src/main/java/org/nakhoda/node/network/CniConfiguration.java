package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CNI network of this node's pods: each has a link of its own to the node, made by the plugin ptp, and an address out of
 * each range of the node's, given by host-local. So all that a pod sends is routed by the node and passes its
 * rules, whoever it is for.
 */
final class CniConfiguration {
    private static final String FILE = "10-nakhoda.conflist";

    private CniConfiguration() {}

    /**
     * Writes the configuration if it differs from what is there.
     *
     * @param addresses where host-local keeps which addresses are taken
     * @param mtu the longest packet that reaches every pod
     */
    static void write(Path directory, List<IpRange> podCidrs, Path addresses, int mtu) throws IOException {
        byte[] wanted =
                Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(conflist(podCidrs, addresses, mtu));
        Path file = directory.resolve(FILE);
        Files.createDirectories(directory);
        if (Files.exists(file) && java.util.Arrays.equals(Files.readAllBytes(file), wanted)) {
            return;
        }
        // containerd notices a rename inside the directory, and nothing else reliably.
        Path temporary = Files.write(directory.resolve("." + FILE + ".new"), wanted);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    static ObjectNode conflist(List<IpRange> podCidrs, Path addresses, int mtu) {
        ObjectNode list = Json.object().put("cniVersion", "0.4.0").put("name", "nakhoda");
        ArrayNode plugins = list.putArray("plugins");
        if (podCidrs.stream().anyMatch(range -> range.family() == Family.IPV6)) {
            // Nobody else is on the pod's link: looking for another one with its address would take up to two seconds.
            // The option must be there before the link is, and the plugin that sets it wants a result to pass on.
            plugins.addObject().put("type", "loopback");
            plugins.addObject().put("type", "tuning").putObject("sysctl").put("net.ipv6.conf.default.accept_dad", "0");
        }
        ObjectNode link = plugins.addObject();
        link.put("type", "ptp").put("ipMasq", false).put("mtu", mtu);
        ObjectNode ipam = link.putObject("ipam").put("type", "host-local").put("dataDir", addresses.toString());
        ArrayNode ranges = ipam.putArray("ranges");
        ArrayNode routes = ipam.putArray("routes");
        for (IpRange range : podCidrs) {
            ranges.addArray().addObject().put("subnet", range.toString());
            routes.addObject().put("dst", range.family() == Family.IPV4 ? "0.0.0.0/0" : "::/0");
        }
        return list;
    }
}
