package org.nakhoda.db;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hibernate.HibernateException;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.backup.PendingRestore;
import org.nakhoda.db.ha.MasterGroupDirectory;
import org.nakhoda.db.ha.replication.DatabaseReplica;
import org.nakhoda.db.postgres.DataSourcePostgres;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.EmbeddedPostgres;
import org.nakhoda.db.postgres.ExternalPostgres;
import org.nakhoda.db.postgres.ReplaceableDatabaseServer;
import org.nakhoda.db.schema.DatabaseCompatibilityCheck;
import org.nakhoda.db.schema.DatabaseErrors;
import org.nakhoda.db.schema.HibernateDatabase;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoreException.Reason;

/** Where a {@link ClusterStore} comes from. */
public final class ClusterStoreFactory {
    private ClusterStoreFactory() {}

    /**
     * Starts or adopts the embedded PostgreSQL, or connects to the external one, and begins to lead. Returns when all
     * objects are in memory and writes are accepted. Whoever led before is fenced.
     * @param pool what {@link #pool} has found
     *
     * @throws StoreException if the database cannot be reached
     * @throws org.nakhoda.db.postgres.PostgresStartException if the embedded PostgreSQL cannot be started
     * @throws org.nakhoda.config.encryption.EncryptionException if the encryption configuration is wrong or lacks a key
     */
    public static ClusterStore open(Settings settings, Optional<DataSourcePostgres> pool, ObjectIndexer indexer) {
        StoreOptions options = StoreOptions.defaults()
                .withHistoryUpTo(settings.historyAge(), settings.historySize())
                .withEncryption(EncryptionConfiguration.of(settings));
        Optional<DatabaseServer> external = settings.externalDatabase()
                .<DatabaseServer>map(database -> new ExternalPostgres(database, options.socketTimeout()))
                .or(() -> pool);
        StoreGroupMembership.Place place = StoreGroupMembership.Place.of(settings, external, options);
        try {
            Optional<UUID> group = MasterGroupDirectory.in(settings.dataDir()).group();
            if (group.isPresent()) {
                return openGrouped(place, group.get(), indexer);
            }
        } catch (IOException e) {
            throw new StoreException(
                    Reason.UNAVAILABLE, "this master cannot join its Raft group: " + e.getMessage(), e);
        }
        DatabaseServer server =
                external.map(ClusterStoreFactory::tried).orElseGet(() -> embedded(settings.dataDir(), options));
        PostgresClusterStore store = openOver(
                PendingRestore.into(server, settings.dataDir(), options.partitionWidth(), options.encryption()),
                indexer,
                options);
        store.with(new StoreGroupMembership(store, place));
        return store;
    }

    /** The data source that the settings name, as {@link DataSourcePostgres#lookUp} finds it. */
    public static Optional<DataSourcePostgres> pool(Settings settings) {
        return settings.hosted()
                .dataSource()
                .map(name ->
                        DataSourcePostgres.lookUp(name, StoreOptions.defaults().socketTimeout()));
    }

    /** Why a data source cannot hold a cluster. Empty also while its database does not answer: that is waited for. */
    public static Optional<String> fault(DataSourcePostgres pool) {
        try {
            Optional<String> fault = pool.fault();
            if (fault.isEmpty()) {
                tried(pool);
            }
            return fault;
        } catch (StoreException e) {
            return Optional.of(e.getMessage());
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    /** A master that is one of several: returns when it has the cluster's state, whoever leads. */
    static PostgresClusterStore openGrouped(StoreGroupMembership.Place place, UUID group, ObjectIndexer indexer)
            throws IOException {
        DatabaseReplica replica = place.replica();
        ReplaceableDatabaseServer server = new ReplaceableDatabaseServer(replica);
        PostgresClusterStore store =
                new PostgresClusterStore(server, HibernateDatabase.of(server.dataSource()), indexer, place.options());
        StoreGroupMembership masters = new StoreGroupMembership(store, place);
        store.with(masters);
        try {
            masters.join(group, replica);
            masters.awaitOpened();
            return store;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            store.close();
            throw new StoreException(Reason.UNAVAILABLE, "interrupted while waiting for the masters", e);
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** @param dataDir the server's files are in {@code postgres/} below it, its log in {@code logs/} */
    public static ClusterStore openEmbedded(Path dataDir, ObjectIndexer indexer, StoreOptions options) {
        return openOver(
                PendingRestore.into(
                        embedded(dataDir, options), dataDir, options.partitionWidth(), options.encryption()),
                indexer,
                options);
    }

    private static DatabaseServer embedded(Path dataDir, StoreOptions options) {
        return EmbeddedPostgres.start(
                dataDir.resolve("postgres"), dataDir.resolve("logs").resolve("postgres.log"), options.socketTimeout());
    }

    public static ClusterStore openExternal(
            Settings.Database database, Path dataDir, ObjectIndexer indexer, StoreOptions options) {
        DatabaseServer server = external(database, options);
        return openOver(
                PendingRestore.into(server, dataDir, options.partitionWidth(), options.encryption()), indexer, options);
    }

    /** @throws StoreException if it cannot be reached, or lacks something, before anything is written to it */
    static DatabaseServer external(Settings.Database database, StoreOptions options) {
        return tried(new ExternalPostgres(database, options.socketTimeout()));
    }

    private static DatabaseServer tried(DatabaseServer server) {
        DatabaseCompatibilityCheck.Findings findings;
        try {
            findings = DatabaseCompatibilityCheck.of(server.dataSource());
        } catch (SQLException e) {
            throw abandon(server, null, e);
        }
        if (!findings.lacks().isEmpty()) {
            server.close();
            throw new StoreException(
                    Reason.UNAVAILABLE,
                    server.description() + " identifies itself as \"" + findings.product()
                            + "\" and cannot store a cluster: it lacks, or denies this user, "
                            + String.join("; ", findings.lacks())
                            + ". Specify a PostgreSQL 15 or later in which the user has the CREATE privilege, with "
                            + waysTo(server),
                    null);
        }
        return server;
    }

    /** Opens a store over a server that it closes with itself; leads at once, alone. */
    static PostgresClusterStore openOver(DatabaseServer server, ObjectIndexer indexer, StoreOptions options) {
        PostgresClusterStore store = null;
        try {
            ReplaceableDatabaseServer switched = new ReplaceableDatabaseServer(server);
            // beside the migration, on a thread that inherits the caller's class loader
            CompletableFuture<HibernateDatabase> booting = CompletableFuture.supplyAsync(
                    () -> HibernateDatabase.of(switched.dataSource()), boot -> new Thread(boot, "store-boot").start());
            SchemaMigration.run(server.dataSource());
            store = new PostgresClusterStore(switched, booting.join(), indexer, options);
            store.leadAlone(holder());
            return store;
        } catch (SQLException | HibernateException e) {
            throw abandon(server, store, e);
        } catch (RuntimeException e) {
            abandon(server, store, e);
            throw e;
        }
    }

    private static StoreException abandon(DatabaseServer server, ClusterStore store, Exception e) {
        if (store != null) {
            store.close();
        } else {
            server.close();
        }
        return new StoreException(
                Reason.UNAVAILABLE,
                "cannot open the cluster store in " + server.description() + ": " + DatabaseErrors.describe(e)
                        + "; check that it is running, and check " + waysTo(server),
                e);
    }

    private static String waysTo(DatabaseServer server) {
        return server instanceof DataSourcePostgres
                ? "the server's data source"
                : "database-url, database-user and database-password";
    }

    private static String holder() {
        return "process " + ProcessHandle.current().pid();
    }
}
