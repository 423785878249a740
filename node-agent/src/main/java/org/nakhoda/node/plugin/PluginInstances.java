package org.nakhoda.node.plugin;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.node.grpc.UnixSocketFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registered sockets of one driver. Its handler has the last of them; the lock is what keeps the handler's calls apart. */
final class PluginInstances {
    private static final Logger LOG = LoggerFactory.getLogger(PluginInstances.class);

    private record Instance(UnixSocketFile socket, RegisteredPlugin plugin) {}

    private final PluginHandler handler;
    private final Object turn = new Object();
    private final List<Instance> instances = new ArrayList<>();
    private volatile boolean several;

    PluginInstances(PluginHandler handler) {
        this.handler = handler;
    }

    void add(UnixSocketFile socket, RegisteredPlugin plugin) throws PluginRegistrationException {
        synchronized (turn) {
            handler.register(plugin);
            instances.add(new Instance(socket, plugin));
            several = instances.size() > 1;
        }
    }

    /** Whether another could take the place of one that has died and left its socket. */
    boolean several() {
        return several;
    }

    void remove(UnixSocketFile socket) {
        synchronized (turn) {
            Instance inUse = instances.get(instances.size() - 1);
            instances.removeIf(instance -> instance.socket().equals(socket));
            several = instances.size() > 1;
            if (inUse.socket().equals(socket) && !handOverLocked()) {
                LOG.info("Deregistered the driver {}", inUse.plugin().name());
                handler.deregister(inUse.plugin());
            }
        }
    }

    private boolean handOverLocked() {
        for (int i = instances.size() - 1; i >= 0; i--) {
            RegisteredPlugin plugin = instances.get(i).plugin();
            try {
                handler.register(plugin);
                instances.add(instances.remove(i));
                return true;
            } catch (PluginRegistrationException e) {
                LOG.warn("Failed to switch the driver {} to {}: {}", plugin.name(), plugin.endpoint(), e.getMessage());
            }
        }
        return false;
    }
}
