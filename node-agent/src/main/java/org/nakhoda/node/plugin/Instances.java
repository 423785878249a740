package org.nakhoda.node.plugin;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.node.grpc.SocketFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registered sockets of one driver. Its handler has the last of them; the lock is what keeps the handler's calls apart. */
final class Instances {
    private static final Logger LOG = LoggerFactory.getLogger(Instances.class);

    private record Instance(SocketFile socket, Plugin plugin) {}

    private final PluginHandler handler;
    private final Object turn = new Object();
    private final List<Instance> instances = new ArrayList<>();
    private volatile boolean several;

    Instances(PluginHandler handler) {
        this.handler = handler;
    }

    void add(SocketFile socket, Plugin plugin) throws PluginException {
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

    void remove(SocketFile socket) {
        synchronized (turn) {
            Instance inUse = instances.get(instances.size() - 1);
            instances.removeIf(instance -> instance.socket().equals(socket));
            several = instances.size() > 1;
            if (inUse.socket().equals(socket) && !handOverLocked()) {
                LOG.info("The driver {} is gone", inUse.plugin().name());
                handler.deregister(inUse.plugin());
            }
        }
    }

    private boolean handOverLocked() {
        for (int i = instances.size() - 1; i >= 0; i--) {
            Plugin plugin = instances.get(i).plugin();
            try {
                handler.register(plugin);
                instances.add(instances.remove(i));
                return true;
            } catch (PluginException e) {
                LOG.warn("The driver {} cannot go on at {}: {}", plugin.name(), plugin.endpoint(), e.getMessage());
            }
        }
        return false;
    }
}
