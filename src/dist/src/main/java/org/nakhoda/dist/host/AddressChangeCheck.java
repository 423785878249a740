package org.nakhoda.dist.host;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

/**
 * Notices that the machine no longer has the address with which its processes were started, as after a new DHCP lease. Behind NAT a
 * machine never has its {@code node-address}, so each start records whether it did.
 */
public final class AddressChangeCheck {
    private AddressChangeCheck() {}

    public static void recordStart(Settings settings) throws IOException {
        Files.writeString(marker(settings), isLocal(settings.nodeAddress()) ? settings.nodeAddress() : "");
    }

    /** What is wrong and what to do, if the address is gone. */
    public static Optional<String> problem(Settings settings) throws IOException {
        Path marker = marker(settings);
        String address = settings.nodeAddress();
        if (!Files.isReadable(marker) || !Files.readString(marker).equals(address) || isLocal(address)) {
            return Optional.empty();
        }
        String remedy = Files.isDirectory(new DataDirectoryLayout(settings.dataDir()).masters())
                ? "remove this master with `nakhoda masters remove " + settings.nodeName() + "` and join it again"
                : "run `nakhoda down` and `nakhoda up`, with the new address in node-address if that is set";
        return Optional.of("this machine no longer has the address " + address
                + ", which pods and other nodes still use. Restore that address, or " + remedy);
    }

    private static boolean isLocal(String address) throws IOException {
        Optional<IpAddress> parsed = IpAddress.tryParse(address);
        return parsed.isPresent()
                && NetworkInterface.getByInetAddress(parsed.get().toInetAddress()) != null;
    }

    private static Path marker(Settings settings) {
        return new DataDirectoryLayout(settings.dataDir()).run().resolve("local-address");
    }
}
