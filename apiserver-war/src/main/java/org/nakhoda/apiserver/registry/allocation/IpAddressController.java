package org.nakhoda.apiserver.registry.allocation;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.registry.allocation.ServiceAllocationRepair.Finding;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows in IPAddress and ServiceCIDR objects what the ledger knows: one IPAddress for each address of a service, made and
 * removed within moments of the service's own change (in Kubernetes it is made first, and is the reservation itself). What
 * is wrong with addresses and ports is looked for at the start and every few minutes, and told by events.
 */
public final class IpAddressController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IpAddressController.class);
    private static final Duration REPAIR_PERIOD = Duration.ofMinutes(3);
    private static final String COMPONENT = "ipallocator-repair-controller";

    private final ClusterStore store;
    private final ServiceAllocationTable ledger;
    private final LoopbackClient api;
    private final ServiceCidrController ranges;
    private final Settings settings;
    private final InstantSource clock;
    private final BackgroundLoop changes;
    private final BackgroundLoop repairs;
    private final ScheduledExecutorService timer;
    private final Object passLock = new Object();
    private final Set<Finding> told = new HashSet<>();

    IpAddressController(
            ClusterStore store,
            ServiceAllocationTable ledger,
            LoopbackClient api,
            ServiceCidrController ranges,
            Settings settings,
            InstantSource clock,
            Executor executor,
            ScheduledExecutorService timer) {
        this.store = store;
        this.ledger = ledger;
        this.api = api;
        this.ranges = ranges;
        this.settings = settings;
        this.clock = clock;
        this.changes = new BackgroundLoop("IPAddress reconciliation", executor, this::run);
        this.repairs = new BackgroundLoop("Service IP and port allocation repair", executor, this::repair);
        this.timer = timer;
    }

    /** Brings all objects up to date, and keeps them so from then on. Can be called again. */
    public void start() {
        repair();
        repairs.tick(timer, REPAIR_PERIOD);
        changes.wake();
    }

    private void run() {
        ledger.onChange(changes::wake);
        reconcile();
    }

    /** One pass over everything. */
    void reconcile() {
        synchronized (passLock) {
            if (store.epoch().isEmpty()) {
                return;
            }
            ServiceAllocationTable.View view = ledger.view();
            ranges.reconcile(view);
            Map<String, ResourceKey> wanted = wanted(view);
            for (IpAddressObjectContent record : view.records().values()) {
                ResourceKey holder = wanted.get(record.address());
                boolean right = holder != null && holder.equals(record.service());
                if (record.mirror() && !right) {
                    api.delete(path(record.address()), record.uid());
                } else {
                    wanted.remove(record.address());
                }
            }
            wanted.forEach((address, service) -> api.create(path(""), mirror(address, service)));
        }
    }

    private static Map<String, ResourceKey> wanted(ServiceAllocationTable.View view) {
        Map<String, ResourceKey> wanted = new TreeMap<>();
        view.held().forEach((holder, claims) -> {
            if (holder.resource().equals(ServiceAllocationTable.SERVICES)) {
                claims.addresses().forEach(address -> wanted.putIfAbsent(address, holder));
            }
        });
        return wanted;
    }

    private static List<String> path(String address) {
        List<String> collection = List.of("apis", "networking.k8s.io", "v1", "ipaddresses");
        return address.isEmpty() ? collection : List.of("apis", "networking.k8s.io", "v1", "ipaddresses", address);
    }

    private static ObjectNode mirror(String address, ResourceKey service) {
        ObjectNode object =
                Json.object().put("apiVersion", "networking.k8s.io/v1").put("kind", "IPAddress");
        object.putObject("metadata")
                .put("name", address)
                .putObject("labels")
                .put(IpAddressObjectContent.FAMILY, IpRange.Family.of(address).text())
                .put(IpAddressObjectContent.MANAGED_BY, IpAddressObjectContent.ALLOCATOR);
        object.putObject("spec")
                .putObject("parentRef")
                .put("group", "")
                .put("resource", "services")
                .put("namespace", service.namespace())
                .put("name", service.name());
        return object;
    }

    private void repair() {
        if (repairs.closed() || store.epoch().isEmpty()) {
            return;
        }
        reconcile();
        synchronized (passLock) {
            List<Finding> findings =
                    ServiceAllocationRepair.findings(ledger.view(), settings.serviceCidrs(), settings.nodePortRange());
            told.retainAll(Set.copyOf(findings));
            findings.stream().filter(told::add).forEach(this::tell);
        }
    }

    private void tell(Finding finding) {
        LOG.warn("{}: {}", finding.service(), finding.message());
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        ResourceKey service = finding.service();
        ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("namespace", service.namespace()).put("generateName", service.name() + ".");
        event.putObject("involvedObject")
                .put("apiVersion", "v1")
                .put("kind", "Service")
                .put("namespace", service.namespace())
                .put("name", service.name())
                .put("uid", store.get(service).map(StoredObject::uid).orElse(""));
        event.put("type", "Warning")
                .put("reason", finding.reason())
                .put("message", finding.message())
                .put("firstTimestamp", now)
                .put("lastTimestamp", now)
                .put("count", 1)
                .putObject("source")
                .put("component", COMPONENT);
        api.create(List.of("api", "v1", "namespaces", service.namespace(), "events"), event);
    }

    @Override
    public void close() {
        changes.close();
        repairs.close();
    }
}
