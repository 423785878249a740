package org.nakhoda.apiserver.registry.allocation;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.random.RandomGenerator;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/** The allocators of cluster IPs and node ports, which share one {@link ServiceAllocationTable}. */
public final class ServiceAllocators implements AutoCloseable {
    private final ClusterStore store;
    private final Settings settings;
    private final ServiceAllocationTable ledger;

    public ServiceAllocators(ClusterStore store, Settings settings, RandomGenerator random) {
        this.store = store;
        this.settings = settings;
        this.ledger = new ServiceAllocationTable(store, settings.serviceCidrs(), random);
    }

    /** What takes part in writes of services and IPAddresses. */
    public List<AllocatingWriteHook> hooks() {
        return List.of(
                new ServiceAllocationHook(ledger, settings.nodePortRange()), new IpAddressReservationHook(ledger));
    }

    /** What keeps the objects that show the ledger. */
    public IpAddressController objects(
            LoopbackClient api, InstantSource clock, Executor executor, ScheduledExecutorService timer) {
        return new IpAddressController(
                store,
                ledger,
                api,
                new ServiceCidrController(store, api, settings.serviceCidrs(), clock),
                settings,
                clock,
                executor,
                timer);
    }

    @Override
    public void close() {
        ledger.close();
    }
}
