package org.nakhoda.db.history;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.StatelessSession;
import org.hibernate.query.SelectionQuery;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.schema.Event;
import org.nakhoda.db.schema.HibernateDatabase;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.watch.EventHistory;

/** Events as PostgreSQL keeps them, each with its predecessor where that is retained. */
public final class EventReader implements EventHistory {
    private static final String WITH_PREDECESSOR = "from Event e left join Event p on p.revision = e.previousRevision ";
    private static final String SIZES =
            "select e.revision, octet_length(e.document) + coalesce(octet_length(p.document), 0) ";

    /** How many revisions one statement looks through: the writer waits for it when it makes or drops a partition. */
    private static final long SCANNED = 50_000;

    /** A page ends with the event that reaches this size, predecessors included. */
    private static final long PAGE_BYTES = 1 << 20;

    private static final int PAGE_EVENTS = 2000;

    private final HibernateDatabase database;
    private final ObjectIndexer indexer;
    private final DocumentEncryption encryption;

    public EventReader(HibernateDatabase database, ObjectIndexer indexer, DocumentEncryption encryption) {
        this.database = database;
        this.indexer = indexer;
        this.encryption = encryption;
    }

    @Override
    public Page read(GroupResource resource, String namespace, Revision after, Revision last, int max) {
        Revision upTo = new Revision(Math.min(last.value(), after.value() + SCANNED));
        Map<String, Object> parameters =
                new HashMap<>(Map.of("apiGroup", resource.group(), "resource", resource.resource()));
        String where = "and e.apiGroup = :apiGroup and e.resource = :resource ";
        if (!namespace.isEmpty()) {
            where += "and e.namespace = :namespace ";
            parameters.put("namespace", namespace);
        }
        try (StatelessSession session = database.open()) {
            return page(session, where, parameters, after, upTo, max);
        }
    }

    /** Reads the sizes first, which PostgreSQL knows without reading the documents. */
    private Page page(
            StatelessSession session,
            String where,
            Map<String, Object> parameters,
            Revision after,
            Revision upTo,
            int max) {
        String from =
                WITH_PREDECESSOR + "where e.revision > :after and e.revision <= :upTo " + where + "order by e.revision";
        List<Object[]> sizes = session.createSelectionQuery(SIZES + from, Object[].class)
                .setProperties(parameters)
                .setParameter("after", after.value())
                .setParameter("upTo", upTo.value())
                .setMaxResults(max)
                .getResultList();
        if (sizes.isEmpty()) {
            return new Page(List.of(), upTo);
        }
        int count = 0;
        long bytes = 0;
        while (count < sizes.size() && bytes < PAGE_BYTES) {
            bytes += ((Number) sizes.get(count++)[1]).longValue();
        }
        long last = (Long) sizes.get(count - 1)[0];
        List<StoreEvent> events = events(session.createSelectionQuery("select e, p " + from, Object[].class)
                .setProperties(parameters)
                .setParameter("after", (Long) sizes.get(0)[0] - 1)
                .setParameter("upTo", last));
        return new Page(events, count == sizes.size() && count < max ? upTo : new Revision(last));
    }

    /** The revision of the newest event; empty if there is none. */
    public Optional<Revision> newest(StatelessSession session) {
        return Optional.ofNullable(session.createSelectionQuery("select max(e.revision) from Event e", Long.class)
                        .getSingleResult())
                .map(Revision::new);
    }

    public Optional<StoreEvent> at(StatelessSession session, Revision revision) {
        return page(session, "", Map.of(), new Revision(revision.value() - 1), revision, 1).events().stream()
                .findFirst();
    }

    /** The next page of every resource's events: what a new or reconnected writer may have missed. Empty at the end. */
    public List<StoreEvent> after(StatelessSession session, Revision revision) {
        return page(session, "", Map.of(), revision, new Revision(Long.MAX_VALUE), PAGE_EVENTS)
                .events();
    }

    private List<StoreEvent> events(SelectionQuery<Object[]> query) {
        List<StoreEvent> events = new ArrayList<>();
        for (Object[] row : query.getResultList()) {
            events.add(event((Event) row[0], (Event) row[1]));
        }
        return events;
    }

    private StoreEvent event(Event event, Event predecessor) {
        StoreEvent.Type type = EventKind.type(event.kind());
        boolean known = type == StoreEvent.Type.ADDED || predecessor != null;
        return new StoreEvent(type, object(event), predecessor == null ? null : object(predecessor), known);
    }

    private StoredObject object(Event event) {
        ResourceKey key =
                new ResourceKey(new GroupResource(event.apiGroup(), event.resource()), event.namespace(), event.name());
        byte[] json = encryption.decrypt(key, event.document().getBytes(StandardCharsets.UTF_8));
        ObjectIndexer.Indexed indexed = indexer.index(key, json);
        return indexed.object(key, event.uid(), new Revision(event.revision()), json);
    }
}
