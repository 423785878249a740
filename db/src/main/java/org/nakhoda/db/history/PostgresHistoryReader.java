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
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.history.EventQueries.Span;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.ObjectIndexer;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;

/** Reads the history from one state of memory and the events up to it. An earlier state is the present one with the later events undone. */
final class PostgresHistoryReader implements HistoryReader {
    /** How many documents are asked for at once. */
    private static final int DOCUMENTS = 200;

    /** And how many bytes of them, unless they are those of one write. */
    private static final long DOCUMENT_BYTES = 2 << 20;

    /** How many changed objects a scan looks ahead. */
    private static final int KEYS = 5000;

    private final ClusterStateSnapshot state;
    private final EventQueries events;
    private final List<EventPartitions.Partition> partitions;
    private final ObjectIndexer indexer;
    private final DocumentEncryption encryption;
    private final Connection connection;
    private final Runnable closed;

    /** @param closed closes the connection */
    PostgresHistoryReader(
            ClusterStateSnapshot state,
            Connection connection,
            ObjectIndexer indexer,
            DocumentEncryption encryption,
            Runnable closed)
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
    public Optional<Instant> begin(Optional<GroupResource> resource, String namespace) {
        return asking(() -> {
            Optional<HistoryEntry> cut = lastCut(partitions, resource, namespace, Revision.NONE);
            return Stream.concat(cut.stream(), firstUndoable().stream())
                    .map(HistoryEntry::time)
                    .max(Comparator.naturalOrder());
        });
    }

    private Optional<HistoryEntry> firstUndoable() throws SQLException {
        List<Span> spans = spansAfter(Revision.NONE);
        for (int i = spans.size() - 1; i >= 0; i--) {
            Optional<HistoryEntry> first = events.end(spans.get(i), false);
            if (first.isPresent()) {
                long from = first.get().revision().value();
                Span doubtful = new Span(from, Math.min(from + EventPartitions.FAR, newest().value()));
                return from == 1 ? first : events.lastIrreversible(doubtful).or(() -> first);
            }
        }
        return Optional.empty();
    }

    /** Every cut lies before the last gap, or in the partition that follows it. */
    private Optional<HistoryEntry> lastCut(
            List<EventPartitions.Partition> kept, Optional<GroupResource> resource, String namespace, Revision after)
            throws SQLException {
        long gap = EventPartitions.compactedTo(kept).value();
        long end = kept.stream()
                .filter(partition -> partition.from() <= gap + 1)
                .mapToLong(EventPartitions.Partition::to)
                .max()
                .orElse(0);
        return after.value() + 1 < end
                ? events.lastCut(new Span(after.value() + 1, end - 1), resource, namespace)
                : Optional.empty();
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
                Optional<HistoryEntry> write = firstFrom(spans, middle, high);
                if (write.isPresent() && !write.get().time().isAfter(time)) {
                    found = write.map(HistoryEntry::revision);
                    low = found.get().value() + 1;
                } else {
                    high = middle - 1;
                }
            }
            return found;
        });
    }

    private Optional<HistoryEntry> firstFrom(List<Span> spans, long from, long to) throws SQLException {
        for (int i = spans.size() - 1; i >= 0; i--) {
            Span span = new Span(
                    Math.max(from, spans.get(i).from()),
                    Math.min(to, spans.get(i).to()));
            Optional<HistoryEntry> first = span.from() > span.to() ? Optional.empty() : events.end(span, false);
            if (first.isPresent()) {
                return first;
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean scanAt(
            GroupResource resource,
            String namespace,
            String name,
            Revision revision,
            Optional<ResourceKey> after,
            Predicate<StoredObject> visitor) {
        // Asked again at the end, because what is compacted meanwhile goes unseen.
        return asking(() -> reaches(partitions, resource, namespace, revision)
                && new Scan(resource, namespace, name, revision, visitor).from(after)
                && reaches(EventPartitions.in(connection), resource, namespace, revision));
    }

    /** Merges, by key, the present objects that have not changed since a revision with the earlier states of those that have. */
    private final class Scan {
        private final GroupResource resource;
        private final String namespace;
        private final String name;
        private final Revision revision;
        private final Predicate<StoredObject> visitor;
        private final List<StoredObject> present;
        private int next;
        private boolean stopped;

        Scan(
                GroupResource resource,
                String namespace,
                String name,
                Revision revision,
                Predicate<StoredObject> visitor) {
            this.resource = resource;
            this.namespace = namespace;
            this.name = name;
            this.revision = revision;
            this.visitor = visitor;
            this.present = name.isEmpty()
                    ? state.list(resource, namespace)
                    : Stream.ofNullable(state.get(new ResourceKey(resource, namespace, name)))
                            .toList();
        }

        /** @return false if an earlier state is not kept */
        boolean from(Optional<ResourceKey> after) throws SQLException {
            while (after.isPresent()
                    && next < present.size()
                    && present.get(next).key().compareTo(after.get()) <= 0) {
                next++;
            }
            List<HistoryEntry> ending = ending(after);
            while (!ending.isEmpty()) {
                for (List<HistoryEntry> part : parts(ending)) {
                    Map<Revision, byte[]> before = before(part);
                    if (before.size() < part.size()) {
                        return false;
                    }
                    for (HistoryEntry write : part) {
                        visitUnchanged(Optional.of(write.key()));
                        stopped = stopped
                                || !visitor.test(object(write.key(), write.previous(), before.get(write.revision())));
                    }
                    if (stopped) {
                        return true;
                    }
                }
                ending = ending.size() < KEYS
                        ? List.of()
                        : ending(Optional.of(ending.get(KEYS - 1).key()));
            }
            visitUnchanged(Optional.empty());
            return true;
        }

        private void visitUnchanged(Optional<ResourceKey> before) {
            while (!stopped
                    && next < present.size()
                    && (before.isEmpty() || present.get(next).key().compareTo(before.get()) < 0)) {
                StoredObject object = present.get(next++);
                stopped = !object.revision().isAfter(revision) && !visitor.test(object);
            }
        }

        /** The first {@link #KEYS} changed objects after a key. */
        private List<HistoryEntry> ending(Optional<ResourceKey> after) throws SQLException {
            if (!name.isEmpty()
                    && !present.isEmpty()
                    && !present.get(0).revision().isAfter(revision)) {
                return List.of();
            }
            NavigableMap<ResourceKey, HistoryEntry> ending = new TreeMap<>();
            List<Span> spans = spansAfter(revision);
            for (int i = spans.size() - 1; i >= 0 && (name.isEmpty() || ending.isEmpty()); i--) {
                events.ending(spans.get(i), resource, namespace, name, revision, after, KEYS)
                        .forEach(write -> ending.put(write.key(), write));
                while (ending.size() > KEYS) {
                    ending.pollLastEntry();
                }
            }
            return List.copyOf(ending.values());
        }
    }

    /** Whether all events of a resource after a revision are there, and it is not one that a restoration has passed over. */
    private boolean reaches(
            List<EventPartitions.Partition> kept, GroupResource resource, String namespace, Revision revision)
            throws SQLException {
        if (!EventPartitions.compactedTo(kept).isAfter(revision)) {
            return true;
        }
        Optional<HistoryEntry> last =
                events.end(new Span(Math.max(0, revision.value() - EventPartitions.LEAP), revision.value()), true);
        if (last.isEmpty()) {
            return false;
        }
        // Between two events that are less than a leap apart, only events of other accounts can be missing.
        long found = last.get().revision().value();
        boolean inHistory = found == revision.value()
                || events.end(new Span(found + 1, found + EventPartitions.LEAP - 1), false)
                        .isPresent();
        return inHistory
                && lastCut(kept, Optional.of(resource), namespace, revision).isEmpty();
    }

    @Override
    public List<List<HistoryEntry>> parts(List<HistoryEntry> writes) {
        return asking(() -> {
            List<List<HistoryEntry>> parts = new ArrayList<>();
            for (int from = 0; from < writes.size(); from += DOCUMENTS) {
                List<HistoryEntry> some = writes.subList(from, Math.min(writes.size(), from + DOCUMENTS));
                Map<Revision, Long> sizes = events.sizes(some.stream()
                        .flatMap(write -> Stream.of(write.revision(), write.previous()))
                        .toList());
                long bytes = DOCUMENT_BYTES;
                for (HistoryEntry write : some) {
                    if (bytes >= DOCUMENT_BYTES) {
                        parts.add(new ArrayList<>());
                        bytes = 0;
                    }
                    parts.get(parts.size() - 1).add(write);
                    bytes += sizes.getOrDefault(write.revision(), 0L) + sizes.getOrDefault(write.previous(), 0L);
                }
            }
            return parts;
        });
    }

    private StoredObject object(ResourceKey key, Revision revision, byte[] json) {
        ObjectIndexer.Indexed indexed = indexer.index(key, json);
        return indexed.object(key, indexed.uid(), revision, json);
    }

    /** The state before each write, by the write's revision, where it is kept. */
    private Map<Revision, byte[]> before(List<HistoryEntry> writes) throws SQLException {
        List<HistoryEntry> changes = writes.stream()
                .filter(write -> write.type() != StoreEvent.Type.ADDED)
                .toList();
        Map<Revision, byte[]> predecessors = events.documents(
                "document", changes.stream().map(HistoryEntry::previous).toList());
        Map<Revision, byte[]> beside = events.documents(
                "previous_document",
                changes.stream()
                        .filter(write -> !predecessors.containsKey(write.previous()))
                        .map(HistoryEntry::revision)
                        .toList());
        Map<Revision, byte[]> before = new HashMap<>();
        for (HistoryEntry write : changes) {
            byte[] stored = predecessors.getOrDefault(write.previous(), beside.get(write.revision()));
            if (stored != null) {
                before.put(write.revision(), encryption.decrypt(write.key(), stored));
            }
        }
        return before;
    }

    @Override
    public List<HistoryEntry> writes(HistoryFilter filter, Revision after, Revision before, int max) {
        return asking(() -> {
            List<HistoryEntry> writes = new ArrayList<>();
            for (Span span : spans(after, before)) {
                if (writes.size() < max) {
                    writes.addAll(events.writes(span, filter, max - writes.size()));
                }
            }
            return writes;
        });
    }

    @Override
    public List<Versions> versions(List<HistoryEntry> writes) {
        return asking(() -> {
            Map<Revision, byte[]> before = before(writes);
            Map<Revision, byte[]> after = events.documents(
                    "document", writes.stream().map(HistoryEntry::revision).toList());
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
    public Set<ResourceKey> children(Set<Long> parents, int max) {
        return asking(() -> {
            Set<ResourceKey> children = new HashSet<>();
            for (Span span : spansAfter(Revision.NONE)) {
                if (children.size() < max) {
                    children.addAll(events.children(span, parents, max));
                }
            }
            return children;
        });
    }

    @Override
    public void close() {
        closed.run();
    }
}
