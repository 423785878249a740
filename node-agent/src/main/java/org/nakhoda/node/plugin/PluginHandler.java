package org.nakhoda.node.plugin;

/**
 * Takes the drivers of one type. It knows one instance of a driver at a time, however many sockets that has during an upgrade.
 * Calls about one name come one after the other, and may take their time.
 */
public interface PluginHandler {
    /**
     * This instance takes the place of any other of its name.
     *
     * @throws PluginRegistrationException if it does not; it is offered again later
     */
    void register(RegisteredPlugin plugin) throws PluginRegistrationException;

    /** The driver's last socket is gone. The agent's own end is no such case. */
    void deregister(RegisteredPlugin plugin);
}
