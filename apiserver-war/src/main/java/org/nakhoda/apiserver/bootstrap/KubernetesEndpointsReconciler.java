package org.nakhoda.apiserver.bootstrap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the endpoints of the {@code kubernetes} service: the API of every master that is well. No selector finds them, so no
 * controller writes them. An EndpointSlice has one list of ports for all its endpoints, so masters whose ports differ from most
 * have a slice of their own. It also keeps the Endpoints of {@link ComponentMetricsServices}.
 */
public final class KubernetesEndpointsReconciler implements AutoCloseable {
    static final GroupResource SLICES = new GroupResource("discovery.k8s.io", "endpointslices");
    static final GroupResource ENDPOINTS = new GroupResource("", "endpoints");

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** For writes that are refused, by a webhook for example. Kubernetes writes these endpoints every 10 seconds. */
    private static final Backoff BACKOFF = new Backoff(LOOK, Duration.ofSeconds(10));

    private static final String NAMESPACE = "default";
    private static final String NAME = DefaultObjects.API_SERVICE;
    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    private static final String MANAGER = "apiserver.nakhoda.org";

    private final ClusterStore store;
    private final LoopbackClient api;
    private final Settings settings;
    private final ApiAddress own;
    private final BackgroundLoop loop;
    private final ScheduledExecutorService timer;

    // Used by the loop only.
    private int failures;
    private long ticksToSkip;

    /** @param executor for tasks that may wait */
    public KubernetesEndpointsReconciler(
            ClusterStore store,
            LoopbackClient api,
            Settings settings,
            Executor executor,
            ScheduledExecutorService timer) {
        this.store = store;
        this.api = api;
        this.settings = settings;
        this.own = new ApiAddress(settings.nodeAddress(), settings.apiPort());
        this.loop = new BackgroundLoop("kubernetes Service endpoint update", executor, this::tick);
        this.timer = timer;
    }

    /**
     * Brings them up to date, and keeps them so.
     *
     * @throws IllegalStateException if they could not be written
     */
    public void begin() {
        reconcile();
        if (due().stream().anyMatch(due -> namespace(due.object).equals(NAMESPACE))) {
            throw new IllegalStateException("failed to update the endpoints of the kubernetes Service; see the log");
        }
        loop.tick(timer, LOOK);
    }

    /** One change that is due. */
    private record Due(ObjectNode object, Optional<StoredObject> before, boolean wanted) {}

    void tick() {
        if (ticksToSkip > 0) {
            ticksToSkip--;
        } else if (reconcile()) {
            failures = 0;
        } else {
            ticksToSkip = BACKOFF.delay(failures++).dividedBy(LOOK) - 1;
        }
    }

    /** @return false if a write failed */
    boolean reconcile() {
        if (store.epoch().isEmpty()) {
            return true;
        }
        boolean written = true;
        for (Due due : due()) {
            GroupResource resource = due.object.path("kind").asString("").equals("Endpoints") ? ENDPOINTS : SLICES;
            if (due.before.isEmpty()) {
                written &= api.create(path(resource, namespace(due.object), ""), due.object);
                continue;
            }
            String name = due.before.get().key().name();
            if (due.wanted) {
                written &= api.update(path(resource, namespace(due.object), name), due.object);
            } else {
                written &= api.delete(
                        path(resource, NAMESPACE, name), due.before.get().uid());
            }
        }
        return written;
    }

    private List<Due> due() {
        SortedSet<ApiAddress> addresses = store.masters()
                .map(MasterAdministration::status)
                .map(ApiAddress::healthy)
                .orElseGet(TreeSet::new);
        if (addresses.isEmpty()) {
            addresses = new TreeSet<>(List.of(own));
        }
        List<ObjectNode> slices = slices(addresses);
        List<Due> due = new ArrayList<>();
        add(due, ENDPOINTS, endpoints(addresses));
        ComponentMetricsServices.endpoints(settings, addresses).forEach(endpoints -> add(due, ENDPOINTS, endpoints));
        slices.forEach(slice -> add(due, SLICES, slice));
        List<String> names =
                slices.stream().map(KubernetesEndpointsReconciler::name).toList();
        for (StoredObject stored : store.list(SLICES, NAMESPACE).objects()) {
            boolean ours = MANAGER.equals(stored.labels().get(MANAGED_BY));
            if (ours && !names.contains(stored.key().name())) {
                due.add(new Due((ObjectNode) Json.parse(stored.json()), Optional.of(stored), false));
            }
        }
        return due;
    }

    private void add(List<Due> due, GroupResource resource, ObjectNode wanted) {
        Optional<StoredObject> before = store.get(new ResourceKey(resource, namespace(wanted), name(wanted)));
        Optional<ObjectNode> written = before.isEmpty()
                ? Optional.of(wanted)
                : DefaultObjectRepairPlan.completed(
                        (ObjectNode) Json.parse(before.get().json()), wanted);
        written.ifPresent(object -> due.add(new Due(object, before, true)));
    }

    private static String name(ObjectNode object) {
        return object.path("metadata").path("name").asString("");
    }

    private static String namespace(ObjectNode object) {
        return object.path("metadata").path("namespace").asString("");
    }

    private static List<String> path(GroupResource resource, String namespace, String name) {
        List<String> path = new ArrayList<>(
                resource.equals(ENDPOINTS) ? List.of("api", "v1") : List.of("apis", resource.group(), "v1"));
        path.addAll(List.of("namespaces", namespace, resource.resource()));
        if (!name.isEmpty()) {
            path.add(name);
        }
        return path;
    }

    private static SortedMap<Integer, List<ApiAddress>> byPort(SortedSet<ApiAddress> addresses) {
        SortedMap<Integer, List<ApiAddress>> ports = new TreeMap<>();
        addresses.forEach(address ->
                ports.computeIfAbsent(address.port(), port -> new ArrayList<>()).add(address));
        return ports;
    }

    private static ObjectNode endpoints(SortedSet<ApiAddress> addresses) {
        ObjectNode endpoints = DefaultObjects.object("v1", "Endpoints", NAMESPACE, NAME);
        DefaultObjects.labels(endpoints).put("endpointslice.kubernetes.io/skip-mirror", "true");
        ArrayNode subsets = endpoints.putArray("subsets");
        byPort(addresses).forEach((port, members) -> {
            ObjectNode subset = subsets.addObject();
            ArrayNode ips = subset.putArray("addresses");
            members.forEach(member -> ips.addObject().put("ip", member.ip()));
            subset.putArray("ports").add(port(port));
        });
        return endpoints;
    }

    private static List<ObjectNode> slices(SortedSet<ApiAddress> addresses) {
        SortedMap<Integer, List<ApiAddress>> ports = byPort(addresses);
        int usual = ports.firstKey();
        for (int port : ports.keySet()) {
            usual = ports.get(port).size() > ports.get(usual).size() ? port : usual;
        }
        List<ObjectNode> slices = new ArrayList<>();
        for (int port : ports.keySet()) {
            ObjectNode slice = DefaultObjects.object(
                    "discovery.k8s.io/v1", "EndpointSlice", NAMESPACE, port == usual ? NAME : NAME + "-" + port);
            ObjectNode labels = DefaultObjects.labels(slice).put("kubernetes.io/service-name", NAME);
            List<ApiAddress> members = ports.get(port);
            if (port != usual) {
                labels.put(MANAGED_BY, MANAGER);
                // by the API's rules only the one slice may lead to the machine itself
                members = members.stream().filter(member -> !member.loopback()).toList();
            }
            if (members.isEmpty()) {
                continue;
            }
            slice.put("addressType", "IPv4");
            ArrayNode endpoints = slice.putArray("endpoints");
            for (ApiAddress member : members) {
                ObjectNode endpoint = endpoints.addObject();
                endpoint.putArray("addresses").add(member.ip());
                endpoint.putObject("conditions").put("ready", true);
            }
            slice.putArray("ports").add(port(port));
            slices.add(slice);
        }
        return slices;
    }

    private static ObjectNode port(int port) {
        return Json.object().put("name", "https").put("port", port).put("protocol", "TCP");
    }

    /** Leaves them as they are. */
    public void end() {
        loop.stopTicking();
    }

    @Override
    public void close() {
        loop.close();
    }
}
