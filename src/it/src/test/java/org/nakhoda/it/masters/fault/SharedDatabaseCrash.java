package org.nakhoda.it.masters.fault;

import java.time.Duration;
import java.util.Optional;
import org.nakhoda.it.masters.topology.MastersCluster;

/** The database that all masters share crashes, and whoever looks after it starts it again. */
public final class SharedDatabaseCrash implements Fault {
    @Override
    public String name() {
        return "the shared database crashes and is started again";
    }

    @Override
    public Duration lasting() {
        return Duration.ofSeconds(5);
    }

    @Override
    public Optional<String> impossible(MastersCluster cluster) {
        return FaultPreconditions.sharedDatabase(cluster);
    }

    @Override
    public void begin(MastersCluster cluster) throws InterruptedException {
        cluster.sharedDatabase().orElseThrow().primary().crash();
    }

    @Override
    public void end(MastersCluster cluster) {}
}
