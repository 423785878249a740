package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.node.csi.grpc.NodeGetInfoResponse;
import org.nakhoda.node.objects.ApiReferencedObjects;
import org.nakhoda.node.plugin.PluginHandler;
import org.nakhoda.node.plugin.PluginRegistrationException;
import org.nakhoda.node.plugin.RegisteredPlugin;
import org.nakhoda.node.volume.VolumeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The CSI drivers that are registered on this node. */
final class CsiDriverRegistry implements PluginHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CsiDriverRegistry.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern VERSION_ONE = Pattern.compile("v?1(\\..*)?");

    private final Map<String, Registered> registered = new ConcurrentHashMap<>();
    private final CsiNodeUpdater listing;
    private final ApiReferencedObjects objects;
    private final ExecutorService executor;
    private final InstantSource clock;
    private final Consumer<String> arrived;

    private record Registered(CsiNodeClient driver, Instant asked) {}

    /** @param arrived is told the name of a driver that can be called from now on */
    CsiDriverRegistry(
            CsiNodeUpdater listing,
            ApiReferencedObjects objects,
            ExecutorService executor,
            InstantSource clock,
            Consumer<String> arrived) {
        this.listing = listing;
        this.objects = objects;
        this.executor = executor;
        this.clock = clock;
        this.arrived = arrived;
    }

    boolean has(String name) {
        return registered.containsKey(name);
    }

    CsiNodeClient named(String name) throws VolumeException {
        return Optional.ofNullable(registered.get(name))
                .map(Registered::driver)
                .orElseThrow(() -> new VolumeException("driver name " + name
                        + " not found in the list of registered CSI drivers; check that its pod is running"
                        + " on this node"));
    }

    @Override
    public void register(RegisteredPlugin plugin) throws PluginRegistrationException {
        if (plugin.versions().stream().noneMatch(VERSION_ONE.asMatchPredicate())) {
            throw new PluginRegistrationException(
                    "the driver supports the CSI versions " + plugin.versions() + ", but this node requires 1.x");
        }
        CsiNodeClient driver = new CsiNodeClient(plugin.endpoint(), executor, TIMEOUT);
        try {
            list(plugin.name(), driver);
        } catch (IOException | KubernetesClientException e) {
            driver.close();
            throw new PluginRegistrationException(e.getMessage(), e);
        }
        Registered former = registered.put(plugin.name(), new Registered(driver, clock.instant()));
        if (former != null) {
            former.driver.close();
        }
        arrived.accept(plugin.name());
    }

    private void list(String name, CsiNodeClient driver) throws IOException {
        NodeGetInfoResponse info = driver.info();
        if (info.getNodeId().isEmpty()) {
            throw new IOException("its NodeGetInfo response has no node_id");
        }
        listing.add(name, info);
    }

    @Override
    public void deregister(RegisteredPlugin plugin) {
        Registered gone = registered.remove(plugin.name());
        if (gone != null) {
            gone.driver.close();
        }
        try {
            listing.remove(plugin.name());
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "Failed to remove driver {} from this node's CSINode, retrying: {}", plugin.name(), e.getMessage());
        }
    }

    /** Asks those again whose CSIDriver says that their limit of volumes changes. */
    void refreshLimits() {
        Instant now = clock.instant();
        registered.forEach((name, one) -> {
            if (limitPeriod(name)
                    .filter(seconds -> !now.isBefore(one.asked.plus(Timestamps.bounded(seconds))))
                    .isPresent()) {
                refreshLimit(name);
            }
        });
    }

    /** In seconds; empty for a driver whose limit stays as it is. */
    Optional<Long> limitPeriod(String name) {
        return objects.driver(name).map(CSIDriverSpec::getNodeAllocatableUpdatePeriodSeconds);
    }

    void refreshLimit(String name) {
        Registered one = registered.computeIfPresent(name, (same, old) -> new Registered(old.driver, clock.instant()));
        try {
            if (one != null) {
                listing.setLimit(name, one.driver.info().getMaxVolumesPerNode());
            }
        } catch (CsiDriverException e) {
            LOG.warn("Failed to get the volume limit of CSI driver {}: {}", name, e.getMessage());
        }
    }

    @Override
    public void close() {
        registered.values().forEach(one -> one.driver.close());
    }
}
