package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.ResourceHealth;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import org.nakhoda.node.plugin.PluginHandler;
import org.nakhoda.node.plugin.PluginRegistrationException;
import org.nakhoda.node.plugin.RegisteredPlugin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DRA drivers that are registered on this node. One that has not listened for half a minute loses its ResourceSlices, so that the
 * scheduler sends no more pods for its devices; that is long enough for an upgrade.
 */
public final class DraDriverRegistry implements PluginHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DraDriverRegistry.class);
    private static final Duration MISSED = Duration.ofSeconds(30);

    private final ResourceClaimClient api;
    private final ExecutorService executor;
    private final InstantSource clock;
    private final DeviceHealth health = new DeviceHealth();
    private final Map<String, DraPluginClient> links = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** When each driver that may have slices was last known to be there. */
    private final Map<String, Instant> seen = new ConcurrentHashMap<>();

    private volatile boolean publishersKnown;

    public DraDriverRegistry(ResourceClaimClient api, ExecutorService executor, InstantSource clock) {
        this.api = api;
        this.executor = executor;
        this.clock = clock;
    }

    /** @param listener runs when a driver has come, or a device's health has changed */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    private void tell(boolean changed) {
        if (changed) {
            listeners.forEach(Runnable::run);
        }
    }

    @Override
    public void register(RegisteredPlugin plugin) throws PluginRegistrationException {
        DraPluginClient link = new DraPluginClient(plugin, executor);
        Optional.ofNullable(links.put(plugin.name(), link)).ifPresent(DraPluginClient::close);
        attend(plugin.name(), link);
        tell(true);
    }

    @Override
    public void deregister(RegisteredPlugin plugin) {
        Optional.ofNullable(links.remove(plugin.name())).ifPresent(DraPluginClient::close);
        seen.put(plugin.name(), clock.instant());
        tell(health.forget(plugin.name()));
    }

    private void attend(String name, DraPluginClient link) {
        seen.put(name, clock.instant());
        link.watchHealth(
                report -> tell(health.take(name, report, clock.instant())),
                () -> tell(link.equals(links.get(name)) && health.forget(name)));
    }

    DraPluginClient link(String name) throws ResourceClaimException {
        return Optional.ofNullable(links.get(name))
                .orElseThrow(
                        () -> new ResourceClaimException("DRA driver " + name + " is not registered on this node"));
    }

    ResourceHealth health(ClaimPreparationRecord.Prepared device) {
        return health.of(device);
    }

    /** To be called every few seconds once drivers can register. It may wait for the API. */
    public void look() {
        links.forEach((name, link) -> {
            if (link.listens()) {
                attend(name, link);
            }
        });
        Instant now = clock.instant();
        tell(health.expire(now));
        try {
            if (!publishersKnown) {
                api.publishers().forEach(name -> seen.putIfAbsent(name, now));
                publishersKnown = true;
            }
            seen.forEach((name, last) -> {
                if (last.plus(MISSED).isBefore(now)) {
                    api.removeSlices(name);
                    seen.remove(name, last);
                    LOG.warn("DRA driver {} is no longer registered, deleting its ResourceSlices", name);
                }
            });
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to clean up ResourceSlices: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        links.values().forEach(DraPluginClient::close);
    }
}
