package org.nakhoda.host.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.settings.Settings;

/** Whether ports are free. */
public final class PortCheck {
    public static final String ANY_ADDRESS = "0.0.0.0";

    private PortCheck() {}

    /**
     * Of those that a master opens only as one of several.
     *
     * @param database whether a database has yet to be started
     */
    public static List<String> faultsOfSeveral(Settings.MasterPorts ports, boolean database) throws IOException {
        List<String> faults = new ArrayList<>();
        fault(ANY_ADDRESS, ports.peer(), "peer-port").ifPresent(faults::add);
        fault(ANY_ADDRESS, ports.raft(), "raft-port").ifPresent(faults::add);
        if (database) {
            fault(ANY_ADDRESS, ports.database(), "database-port").ifPresent(faults::add);
        }
        return faults;
    }

    /** What is wrong with listening there, if anything. */
    public static Optional<String> fault(String address, int port, String setting) throws IOException {
        InetAddress wanted = InetAddress.getByName(address);
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(wanted, port));
            return Optional.empty();
        } catch (IOException e) {
            if (!wanted.isAnyLocalAddress()
                    && !wanted.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(wanted) == null) {
                return Optional.of(address + " is not an address of this machine, so port " + port
                        + " cannot be bound; omit --api-address to listen on all addresses");
            }
            String reason = PortOwner.on(port).map(Object::toString).orElse(e.getMessage());
            return Optional.of("port " + port + " on " + address + " is not available (" + reason
                    + "); stop the process that uses it or choose another port with --" + setting);
        }
    }
}
