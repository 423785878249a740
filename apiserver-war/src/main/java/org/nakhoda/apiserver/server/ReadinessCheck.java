package org.nakhoda.apiserver.server;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nakhoda.apiserver.monitoring.health.HealthCheck;
import org.nakhoda.db.membership.MasterAdministration;
import org.nakhoda.db.membership.MasterStatus;
import org.nakhoda.db.store.ClusterStore;

/**
 * Whether clients are well served here: this master leads and does what a leading one has to, or it follows one that is known
 * and is up to date; and its database answers, which is tried every other second.
 */
final class ReadinessCheck implements AutoCloseable {
    private static final Duration PROBE = Duration.ofSeconds(2);

    private final ClusterStore store;
    private final BooleanSupplier working;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread prober = new Thread(this::probe, "store-probe");

    /** What is wrong with the database. */
    private volatile Optional<String> fault = Optional.empty();

    /** What is wrong with an external database while this master has no leader: it may be why none can lead. */
    private volatile Optional<String> leaderlessFault = Optional.empty();

    /** @param working whether all that a leading master has to do is done here */
    ReadinessCheck(ClusterStore store, BooleanSupplier working) {
        this.store = store;
        this.working = working;
        prober.setDaemon(true);
    }

    /** Begins to try the database; once. */
    void start() {
        prober.start();
    }

    private void probe() {
        try {
            do {
                try {
                    fault = store.probe();
                    leaderlessFault = place().isPresent() ? store.probeExternalDatabase() : Optional.empty();
                } catch (RuntimeException e) {
                    fault = Optional.of("the store check failed: " + e);
                }
            } while (!closed.await(PROBE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    List<HealthCheck> checks() {
        return List.of(
                new HealthCheck("store", this::storeFailure),
                new HealthCheck("poststarthook/bootstrap", this::unfinished));
    }

    private Optional<String> storeFailure() {
        return place().map(problem ->
                        problem + leaderlessFault.map(cause -> "; " + cause).orElse(""))
                .or(() -> fault);
    }

    /** Whether this master follows another one and is up to date. */
    boolean follows() {
        return store.epoch().isEmpty() && place().isEmpty();
    }

    /** What is wrong with this master's place among the others. */
    private Optional<String> place() {
        if (store.epoch().isPresent()) {
            return Optional.empty();
        }
        Optional<MasterAdministration> masters = store.masters();
        if (masters.isEmpty()) {
            return Optional.of("this master is not the leader");
        }
        if (masters.get().leader().isEmpty()) {
            return Optional.of("no leader is known");
        }
        String name = masters.get().self().name();
        for (MasterStatus status : masters.get().status()) {
            if (status.member().name().equals(name)) {
                return switch (status.role()) {
                    case FOLLOWER, LEARNER -> status.trouble();
                    case LEADER, ALONE ->
                        status.trouble()
                                .or(() -> Optional.of("this master was elected but is not serving as the leader yet"));
                };
            }
        }
        return Optional.of("this master is not a member of the cluster");
    }

    private Optional<String> unfinished() {
        return store.epoch().isPresent() && !working.getAsBoolean()
                ? Optional.of("the default objects have not all been created yet")
                : Optional.empty();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
