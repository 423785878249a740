package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.encryption.EncryptionException;
import org.nakhoda.api.fieldmanager.Versions;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.encryption.Encryption;
import org.nakhoda.db.history.EventQueries.Span;
import org.nakhoda.db.memory.ClusterState;
import org.nakhoda.db.store.Listing;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.Past;
import org.nakhoda.db.store.PastWrite;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WriteFilter;

/** The past as one state of memory and the events up to it. An earlier state is the present one with the later events undone. */
final class StoredPast implements Past {
    /** How many documents are asked for at once. */
    private static final int DOCUMENTS = 200;

    private final ClusterState state;
    private final EventQueries events;
    private final List<EventPartitions.Partition> partitions;
    private final ObjectIndexer indexer;
    private final Encryption encryption;
    private final Connection connection;
    private final Runnable closed;

    /** @param closed closes the connection */
    StoredPast(ClusterState state, Connection connection, ObjectIndexer indexer, Encryption encryption, Runnable closed)
            throws SQLException {
        this.state = state;
        this.connection = connection;
        this.events = new EventQueries(connection);
        this.partitions = EventPartitions.in(connection);
        this.indexer = indexer;
        this.encryption = encryption;
        this.closed = closed;
    }

    private interface Asking<T> {
        T ask() throws SQLException;
    }

    private static <T> T asking(Asking<T> question) {
        try {
            return question.ask();
        } catch (SQLException | EncryptionException e) {
            throw new StoreException(StoreException.Reason.UNAVAILABLE, e.getMessage(), e);
        }
    }

    /** The part of each partition between two revisions, both left out; newest first. */
    private List<Span> spans(Revision after, Revision before) {
        List<Span> spans = new ArrayList<>();
        for (EventPartitions.Partition partition : partitions) {
            long from = Math.max(partition.from(), after.value() + 1);
            long to = Math.min(Math.min(partition.to(), before.value()) - 1, newest().value());
            if (from <= to) {
                spans.add(0, new Span(from, to));
            }
        }
        return spans;
    }

    private List<Span> spansAfter(Revision after) {
        return spans(after, newest().next());
    }

    @Override
    public Revision newest() {
        return state.revision();
    }

    @Override
    public Optional<Instant> begin() {
        return asking(() -> {
            List<Span> spans = spansAfter(Revision.NONE);
            for (int i = spans.size() - 1; i >= 0; i--) {
                Optional<PastWrite> first = events.end(spans.get(i), false);
                if (first.isPresent()) {
                    long from = first.get().revision().value();
                    Span doubtful = new Span(from, Math.min(from + EventPartitions.FAR, newest().value()));
                    return (from == 1
                                    ? first
                                    : events.lastIrreversible(doubtful).or(() -> first))
                            .map(PastWrite::time);
                }
            }
            return Optional.empty();
        });
    }

    /** By halving: times grow with revisions, and have no index. */
    @Override
    public Optional<Revision> revisionAt(Instant time) {
        return asking(() -> {
            List<Span> spans = spansAfter(Revision.NONE);
            Optional<Revision> found = Optional.empty();
            long low = spans.isEmpty() ? 1 : spans.get(spans.size() - 1).from();
            long high = spans.isEmpty() ? 0 : newest().value();
            while (low <= high) {
                long middle = low + (high - low) / 2;
                Optional<PastWrite> write = firstFrom(spans, middle, high);
                if (write.isPresent() && !write.get().time().isAfter(time)) {
                    found = write.map(PastWrite::revision);
                    low = found.get().value() + 1;
                } else {
                    high = middle - 1;
                }
            }
            return found;
        });
    }

    private Optional<PastWrite> firstFrom(List<Span> spans, long from, long to) throws SQLException {
        for (int i = spans.size() - 1; i >= 0; i--) {
            Span span = new Span(
                    Math.max(from, spans.get(i).from()),
                    Math.min(to, spans.get(i).to()));
            Optional<PastWrite> first = span.from() > span.to() ? Optional.empty() : events.end(span, false);
            if (first.isPresent()) {
                return first;
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Listing> listAt(GroupResource resource, String namespace, String name, Revision revision) {
        return asking(() -> {
            if (!reaches(partitions, revision)) {
                return Optional.empty();
            }
            List<StoredObject> objects = new ArrayList<>(
                    name.isEmpty()
                            ? state.list(resource, namespace)
                            : Stream.ofNullable(state.get(new ResourceKey(resource, namespace, name)))
                                    .toList());
            objects.removeIf(object -> object.revision().isAfter(revision));
            List<PastWrite> ending = new ArrayList<>();
            List<Span> spans = spansAfter(revision);
            for (int i = spans.size() - 1; i >= 0 && (name.isEmpty() || objects.size() + ending.size() == 0); i--) {
                ending.addAll(events.ending(spans.get(i), resource, namespace, name, revision));
            }
            for (int from = 0; from < ending.size(); from += DOCUMENTS) {
                List<PastWrite> some = ending.subList(from, Math.min(ending.size(), from + DOCUMENTS));
                Map<Revision, byte[]> before = before(some);
                if (before.size() < some.size()) {
                    return Optional.empty();
                }
                some.forEach(write -> objects.add(object(write.key(), write.previous(), before.get(write.revision()))));
            }
            objects.sort(Comparator.comparing(StoredObject::key));
            // what was compacted meanwhile has gone unseen
            return reaches(EventPartitions.in(connection), revision)
                    ? Optional.of(new Listing(revision, List.copyOf(objects)))
                    : Optional.empty();
        });
    }

    /** Whether all events after a revision are there, and it is not one of those that a restoration has passed over. */
    private boolean reaches(List<EventPartitions.Partition> kept, Revision revision) throws SQLException {
        return !EventPartitions.compactedTo(kept).isAfter(revision)
                || events.end(new Span(revision.value(), revision.value()), false)
                        .isPresent();
    }

    private StoredObject object(ResourceKey key, Revision revision, byte[] json) {
        ObjectIndexer.Indexed indexed = indexer.index(key, json);
        return new StoredObject(
                key, indexed.uid(), revision, json, Map.copyOf(indexed.labels()), Map.copyOf(indexed.fields()));
    }

    /** The state before each write, by the write's revision, where it is kept. */
    private Map<Revision, byte[]> before(List<PastWrite> writes) throws SQLException {
        List<PastWrite> changes = writes.stream()
                .filter(write -> write.type() != StoreEvent.Type.ADDED)
                .toList();
        Map<Revision, byte[]> predecessors = events.documents(
                "document", changes.stream().map(PastWrite::previous).toList());
        Map<Revision, byte[]> beside = events.documents(
                "previous_document",
                changes.stream()
                        .filter(write -> !predecessors.containsKey(write.previous()))
                        .map(PastWrite::revision)
                        .toList());
        Map<Revision, byte[]> before = new HashMap<>();
        for (PastWrite write : changes) {
            byte[] stored = predecessors.getOrDefault(write.previous(), beside.get(write.revision()));
            if (stored != null) {
                before.put(write.revision(), encryption.decrypt(write.key(), stored));
            }
        }
        return before;
    }

    @Override
    public List<PastWrite> writes(WriteFilter filter, Revision after, Revision before, int max) {
        return asking(() -> {
            List<PastWrite> writes = new ArrayList<>();
            for (Span span : spans(after, before)) {
                if (writes.size() < max) {
                    writes.addAll(events.writes(span, filter, max - writes.size()));
                }
            }
            return writes;
        });
    }

    @Override
    public List<Versions> versions(List<PastWrite> writes) {
        return asking(() -> {
            Map<Revision, byte[]> before = before(writes);
            Map<Revision, byte[]> after = events.documents(
                    "document", writes.stream().map(PastWrite::revision).toList());
            return writes.stream()
                    .filter(write -> after.containsKey(write.revision()))
                    .map(write -> new Versions(
                            write,
                            Optional.ofNullable(before.get(write.revision())),
                            encryption.decrypt(write.key(), after.get(write.revision()))))
                    .toList();
        });
    }

    @Override
    public Set<ResourceKey> children(Set<Long> parents) {
        return asking(() -> {
            Set<ResourceKey> children = new HashSet<>();
            for (Span span : spansAfter(Revision.NONE)) {
                children.addAll(events.children(span, parents));
            }
            return children;
        });
    }

    @Override
    public void close() {
        closed.run();
    }
}
