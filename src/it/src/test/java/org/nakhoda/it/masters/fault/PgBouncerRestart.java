package org.nakhoda.it.masters.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.it.masters.topology.ExternalDatabase;
import org.nakhoda.it.masters.topology.MastersCluster;
import org.nakhoda.it.masters.topology.PgBouncer;

/** The connection pooler is killed with transactions under way, and started again. */
public final class PgBouncerRestart implements Fault {
    @Override
    public String name() {
        return "PgBouncer is killed and started again";
    }

    @Override
    public Duration lasting() {
        return Duration.ofSeconds(3);
    }

    @Override
    public Optional<String> impossible(MastersCluster cluster) {
        return pooler(cluster).isPresent() ? Optional.empty() : Optional.of("there is no PgBouncer");
    }

    @Override
    public void begin(MastersCluster cluster) {
        pooler(cluster).orElseThrow().kill();
    }

    @Override
    public void end(MastersCluster cluster) {
        try {
            pooler(cluster).orElseThrow().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<PgBouncer> pooler(MastersCluster cluster) {
        return cluster.sharedDatabase().flatMap(ExternalDatabase::pooler);
    }
}
