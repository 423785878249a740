package org.nakhoda.db.history;

import jakarta.persistence.criteria.CriteriaQuery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.hibernate.ScrollMode;
import org.hibernate.ScrollableResults;
import org.hibernate.StatelessSession;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.schema.CurrentObject;
import org.nakhoda.db.schema.SchemaMigration;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoredObject;

/**
 * Reads all objects into memory. Rows are streamed, and indexed on other CPUs
 * while the next ones arrive.
 */
public final class CurrentObjectLoader {
    private static final int FETCH_SIZE = 1000;
    private static final String SCHEMA = SchemaMigration.SCHEMA;

    private final ObjectIndexer indexer;
    private final DocumentEncryption encryption;

    /** Thousands of objects share few namespaces and resources. */
    private final Map<String, String> names = new HashMap<>();

    private final Map<GroupResource, GroupResource> resources = new HashMap<>();

    public CurrentObjectLoader(ObjectIndexer indexer, DocumentEncryption encryption) {
        this.indexer = indexer;
        this.encryption = encryption;
    }

    @SuppressWarnings("ArrayRecordComponent") // carried to another thread, never compared
    private record Row(ResourceKey key, String uid, Revision revision, byte[] document) {}

    /** The session must see everything that was ever committed: its leadership has begun. */
    public ClusterStateSnapshot load(StatelessSession session) {
        session.beginTransaction();
        try {
            return read(session);
        } finally {
            session.getTransaction().rollback();
        }
    }

    private ClusterStateSnapshot read(StatelessSession session) {
        // not HQL: initializing its parser would delay every start
        CriteriaQuery<CurrentObject> all = session.getCriteriaBuilder().createQuery(CurrentObject.class);
        all.from(CurrentObject.class);
        List<CompletableFuture<List<StoredObject>>> pages = new ArrayList<>();
        try (ScrollableResults<CurrentObject> rows =
                session.createSelectionQuery(all).setFetchSize(FETCH_SIZE).scroll(ScrollMode.FORWARD_ONLY)) {
            List<Row> page = new ArrayList<>(FETCH_SIZE);
            while (rows.next()) {
                page.add(row(rows.get()));
                if (page.size() == FETCH_SIZE) {
                    pages.add(indexLater(page));
                    page = new ArrayList<>(FETCH_SIZE);
                }
            }
            pages.add(indexLater(page));
        }
        List<StoredObject> objects = new ArrayList<>();
        Revision newest = session.doReturningWork(CurrentObjectLoader::newestGiven);
        for (CompletableFuture<List<StoredObject>> page : pages) {
            for (StoredObject object : page.join()) {
                objects.add(object);
                newest = object.revision().isAfter(newest) ? object.revision() : newest;
            }
        }
        return ClusterStateSnapshot.of(newest, objects);
    }

    /** The newest event's; or that up to which the history is gone, which no revision may be given again: see restoring. */
    static Revision newestGiven(Connection connection) throws SQLException {
        Revision gone = EventPartitions.compactedTo(connection);
        try (PreparedStatement statement =
                        connection.prepareStatement("select coalesce(max(revision), 0) from " + SCHEMA + ".event");
                ResultSet found = statement.executeQuery()) {
            found.next();
            return new Revision(Math.max(gone.value(), found.getLong(1)));
        }
    }

    private Row row(CurrentObject object) {
        CurrentObject.Key id = object.key();
        GroupResource resource = new GroupResource(shared(id.apiGroup()), shared(id.resource()));
        ResourceKey key =
                new ResourceKey(resources.computeIfAbsent(resource, r -> r), shared(id.namespace()), id.name());
        return new Row(key, object.uid(), new Revision(object.revision()), encryption.decrypt(key, object.document()));
    }

    private String shared(String name) {
        return names.computeIfAbsent(name, n -> n);
    }

    private CompletableFuture<List<StoredObject>> indexLater(List<Row> page) {
        return CompletableFuture.supplyAsync(
                () -> page.stream().map(this::object).toList(), ForkJoinPool.commonPool());
    }

    private StoredObject object(Row row) {
        ObjectIndexer.Indexed indexed = indexer.index(row.key(), row.document());
        return indexed.object(row.key(), row.uid(), row.revision(), row.document());
    }
}
