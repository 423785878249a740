package org.nakhoda.node.resourcemanager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.datadir.PrivateFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * A checkpoint file of resource allocations, which survives a restart of the agent and a power loss. Readers never wait. A node that hands
 * out nothing has no such file.
 *
 * @param <E> a record, which is written as JSON: later versions must be able to read it
 */
public final class AllocationCheckpoint<E> {
    private static final Logger LOG = LoggerFactory.getLogger(AllocationCheckpoint.class);

    private final Path file;
    private final Object lock = new Object();
    private volatile Map<String, List<E>> entries;

    /** A file that is damaged counts as empty: the node's other pods must not wait for somebody to remove it. */
    public AllocationCheckpoint(Path file, Class<E> type) throws IOException {
        this.file = file;
        Map<String, List<E>> read = new TreeMap<>();
        if (Files.exists(file)) {
            try {
                Json.parse(Files.readAllBytes(file))
                        .forEachEntry((holder, list) -> read.put(
                                holder,
                                List.copyOf(Json.mapper().readerForListOf(type).<List<E>>readValue(list))));
            } catch (JacksonException e) {
                LOG.error(
                        "Checkpoint {} is corrupt. Delete the pods that hold the resources recorded in it,"
                                + " or those may be allocated twice: {}",
                        file,
                        e.getOriginalMessage());
                read.clear();
            }
        }
        entries = Collections.unmodifiableMap(read);
    }

    public List<E> of(String holder) {
        return entries.getOrDefault(holder, List.of());
    }

    public Map<String, List<E>> byHolder() {
        return entries;
    }

    public Stream<E> all() {
        return entries.values().stream().flatMap(List::stream);
    }

    /**
     * Puts an entry in the place of the holder's first that {@code replaced} accepts, or else at the end.
     *
     * @throws IOException if it could not be written; nothing has changed then
     */
    public void put(String holder, E entry, Predicate<E> replaced) throws IOException {
        synchronized (lock) {
            List<E> list = new ArrayList<>(of(holder));
            list.stream()
                    .filter(replaced)
                    .findFirst()
                    .ifPresentOrElse(old -> list.set(list.indexOf(old), entry), () -> list.add(entry));
            Map<String, List<E>> next = new TreeMap<>(entries);
            next.put(holder, List.copyOf(list));
            writeLocked(next);
            entries = Collections.unmodifiableMap(next);
        }
    }

    public void add(String holder, E entry) throws IOException {
        put(holder, entry, none -> false);
    }

    /**
     * Holds also on a full disk, which is what pods are evicted for: what stays in the file is found to be nobody's after a restart.
     *
     * @return whether there was such an entry
     */
    public boolean removeIf(BiPredicate<String, E> gone) {
        synchronized (lock) {
            Map<String, List<E>> next = new TreeMap<>();
            entries.forEach((holder, list) -> next.put(
                    holder,
                    list.stream().filter(entry -> !gone.test(holder, entry)).toList()));
            next.values().removeIf(List::isEmpty);
            if (next.equals(entries)) {
                return false;
            }
            entries = Collections.unmodifiableMap(next);
            try {
                writeLocked(next);
            } catch (IOException e) {
                LOG.warn("Failed to write the checkpoint {}: {}", file, e.toString());
            }
            return true;
        }
    }

    public boolean remove(String holder) {
        return entries.containsKey(holder) && removeIf((one, entry) -> one.equals(holder));
    }

    public boolean keepOnly(Set<String> holders) {
        return removeIf((holder, entry) -> !holders.contains(holder));
    }

    private void writeLocked(Map<String, List<E>> content) throws IOException {
        if (content.isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        PrivateFiles.createDirectory(file.getParent());
        PrivateFiles.writeDurably(file, Json.mapper().writeValueAsBytes(content));
    }
}
