package org.nakhoda.node.deviceplugin;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.nakhoda.node.plugin.PluginHandler;
import org.nakhoda.node.plugin.PluginRegistrationException;
import org.nakhoda.node.plugin.RegisteredPlugin;
import org.nakhoda.node.resourcemanager.AllocationCheckpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources that device plugins offer. Their names and counts outlast the agent, so that a pod never takes a plugin's resource for
 * a mere number while the plugin is away.
 *
 * <pre>
 * registered --> listing --> away: none is allocatable --> after five minutes: the capacity is 0, too
 *     ^-----------------------'  (where a new agent begins)
 * </pre>
 */
public final class DeviceInventory implements PluginHandler, AutoCloseable {
    static final String VERSION = "v1beta1";
    private static final Logger LOG = LoggerFactory.getLogger(DeviceInventory.class);
    private static final Duration MISSED = Duration.ofMinutes(5);
    private static final Pattern EXTENDED = Pattern.compile(
            "(?!requests\\.|([^/]*\\.)?kubernetes\\.io/)[a-z0-9]([-a-z0-9.]{0,242}[a-z0-9])?/[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?");

    /** @param link empty while the plugin is away, which it is {@code since} */
    private record ResourceState(
            Optional<DevicePluginClient> link, List<PluginDevice> devices, int capacity, Instant since) {}

    record SavedCapacity(int capacity) {}

    private final Map<String, ResourceState> stocks = new ConcurrentHashMap<>();
    private final Object lock = new Object();
    private final AllocationCheckpoint<SavedCapacity> counts;
    private final ExecutorService executor;
    private final InstantSource clock;
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    public DeviceInventory(Path file, ExecutorService executor, InstantSource clock) throws IOException {
        this.executor = executor;
        this.clock = clock;
        this.counts = new AllocationCheckpoint<>(file, SavedCapacity.class);
        counts.byHolder()
                .forEach((resource, counted) -> stocks.put(
                        resource,
                        new ResourceState(Optional.empty(), List.of(), counted.get(0).capacity, clock.instant())));
    }

    /** @param listener gets the name of a resource whose devices or their health may have changed */
    public void onChange(Consumer<String> listener) {
        listeners.add(listener);
    }

    @Override
    public void register(RegisteredPlugin plugin) throws PluginRegistrationException {
        String resource = plugin.name();
        if (!plugin.versions().contains(VERSION)) {
            throw new PluginRegistrationException(
                    "version: this node supports " + VERSION + ", not " + String.join(", ", plugin.versions()));
        }
        if (!EXTENDED.matcher(resource).matches()) {
            throw new PluginRegistrationException("resource_name: \"" + resource
                    + "\" must be DOMAIN/NAME outside kubernetes.io, such as example.com/gpu");
        }
        DevicePluginClient link;
        try {
            link = new DevicePluginClient(plugin.endpoint(), executor);
        } catch (StatusRuntimeException e) {
            throw new PluginRegistrationException(
                    "endpoint: " + plugin.endpoint() + " does not respond: " + e.getMessage(), e);
        }
        Optional<DevicePluginClient> former;
        synchronized (lock) {
            ResourceState old =
                    stocks.getOrDefault(resource, new ResourceState(Optional.empty(), List.of(), 0, clock.instant()));
            former = old.link;
            stocks.put(resource, new ResourceState(Optional.of(link), old.devices, old.capacity, clock.instant()));
        }
        former.ifPresent(DevicePluginClient::close);
        link.watch(devices -> listed(resource, link, devices), () -> ended(resource, link));
    }

    @Override
    public void deregister(RegisteredPlugin plugin) {
        link(plugin.name()).ifPresent(link -> ended(plugin.name(), link));
    }

    private void listed(String resource, DevicePluginClient link, List<PluginDevice> devices) {
        synchronized (lock) {
            ResourceState old = stocks.get(resource);
            // some plugins repeat their list every few seconds
            if (!old.link.equals(Optional.of(link))
                    || (old.devices.equals(devices) && old.capacity == devices.size())) {
                return;
            }
            SavedCapacity count = new SavedCapacity(devices.size());
            try {
                if (!counts.of(resource).contains(count)) {
                    counts.put(resource, count, any -> true);
                }
            } catch (IOException e) {
                LOG.warn("Failed to record the devices of {}: {}", resource, e.toString());
            }
            stocks.put(resource, new ResourceState(Optional.of(link), devices, devices.size(), clock.instant()));
        }
        listeners.forEach(listener -> listener.accept(resource));
    }

    private void ended(String resource, DevicePluginClient link) {
        synchronized (lock) {
            if (!link(resource).equals(Optional.of(link))) {
                return;
            }
            stocks.put(
                    resource,
                    new ResourceState(Optional.empty(), List.of(), stocks.get(resource).capacity, clock.instant()));
        }
        LOG.warn("Device plugin for {} disconnected", resource);
        link.close();
        listeners.forEach(listener -> listener.accept(resource));
    }

    boolean knows(String resource) {
        return stocks.containsKey(resource);
    }

    Optional<DevicePluginClient> link(String resource) {
        return Optional.ofNullable(stocks.get(resource)).flatMap(ResourceState::link);
    }

    /** None while the plugin is away. */
    public List<PluginDevice> devices(String resource) {
        return Optional.ofNullable(stocks.get(resource))
                .map(ResourceState::devices)
                .orElse(List.of());
    }

    public Set<String> resources() {
        return new TreeSet<>(stocks.keySet());
    }

    /** A resource that is gone is reported as 0, as Kubernetes does, and forgotten with this agent's end. */
    void report(NodeStatus status) {
        synchronized (lock) {
            stocks.forEach((resource, stock) -> {
                boolean gone = stock.link.isEmpty() && clock.instant().isAfter(stock.since.plus(MISSED));
                if (gone) {
                    counts.remove(resource);
                }
                status.getCapacity().put(resource, amount(gone ? 0 : stock.capacity));
                status.getAllocatable()
                        .put(
                                resource,
                                amount(stock.devices.stream()
                                        .filter(PluginDevice::healthy)
                                        .count()));
            });
        }
    }

    private static io.fabric8.kubernetes.api.model.Quantity amount(long count) {
        return new io.fabric8.kubernetes.api.model.Quantity(
                org.nakhoda.api.quantity.Quantity.of(count).toString());
    }

    @Override
    public void close() {
        List<ResourceState> all;
        synchronized (lock) {
            all = List.copyOf(stocks.values());
            stocks.replaceAll((resource, stock) ->
                    new ResourceState(Optional.empty(), stock.devices, stock.capacity, clock.instant()));
        }
        all.forEach(stock -> stock.link.ifPresent(DevicePluginClient::close));
    }
}
