package org.nakhoda.node.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.node.cri.v1.IDMapping;
import org.nakhoda.node.cri.v1.NamespaceMode;
import org.nakhoda.node.cri.v1.UserNamespace;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The machine's user and group ids that stand for those of pods with {@code hostUsers: false}: 65536 for each pod, which no other has.
 * A pod's range is in a file of its uid's name before anything runs with it, and stays until the pod has ended.
 */
public final class UserNamespaceAllocator implements NodeResourceManager {
    private static final Logger LOG = LoggerFactory.getLogger(UserNamespaceAllocator.class);
    private static final int LENGTH = 65536;
    private static final String OWNER = "kubelet";

    /** Far above what useradd gives to people for their own containers. */
    private static final Pool USUAL = new Pool(1L << 30, 1024L * LENGTH);

    private final Object lock = new Object();
    private final Path directory;
    private final Path etc;
    private final Path mostNamespaces;

    /** The first id of each, by the pod's uid. */
    @GuardedBy("lock")
    private final Map<String, Long> taken = new HashMap<>();

    private record Pool(long first, long count) {}

    /** @param root the machine's, with {@code etc} and {@code proc} in it */
    public UserNamespaceAllocator(Path directory, Path root) throws IOException {
        this.directory = directory;
        this.etc = root.resolve("etc");
        this.mostNamespaces = root.resolve("proc/sys/user/max_user_namespaces");
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.toList()) {
                    String text = Files.readString(file).strip();
                    String uid = file.getFileName().toString();
                    if (!uid.startsWith(".") && text.matches("\\d{1,10}")) {
                        taken.put(uid, Long.parseLong(text));
                    } else {
                        // cut off by the machine's end, which no pod has outlived
                        Files.delete(file);
                    }
                }
            }
        }
    }

    static boolean wanted(Pod pod) {
        return Boolean.FALSE.equals(pod.getSpec().getHostUsers());
    }

    @Override
    public Optional<Rejection> allot(Pod pod) {
        try {
            namespace(pod);
            return Optional.empty();
        } catch (UncheckedIOException e) {
            return Optional.of(new Rejection("PodFeatureUnsupported", "Pod was rejected: " + e.getMessage()));
        }
    }

    /**
     * @return empty for a pod with the machine's users
     * @throws UncheckedIOException if it has no range and gets none
     */
    Optional<UserNamespace> namespace(Pod pod) {
        if (!wanted(pod)) {
            return Optional.empty();
        }
        try {
            IDMapping ids = IDMapping.newBuilder()
                    .setHostId((int) first(pod.getMetadata().getUid()))
                    .setLength(LENGTH)
                    .build();
            return Optional.of(UserNamespace.newBuilder()
                    .setMode(NamespaceMode.POD)
                    .addUids(ids)
                    .addGids(ids)
                    .build());
        } catch (IOException e) {
            throw new UncheckedIOException("spec.hostUsers is false, but " + e.getMessage(), e);
        }
    }

    private long first(String uid) throws IOException {
        synchronized (lock) {
            if (!taken.containsKey(uid)) {
                // by lines: a file of /proc/sys gives nothing to a second read
                if (!Files.exists(mostNamespaces)
                        || Files.readAllLines(mostNamespaces).equals(List.of("0"))) {
                    throw new IOException("the node's kernel allows no user namespaces; see user.max_user_namespaces");
                }
                long first = free(pool(), Set.copyOf(taken.values()));
                PrivateFiles.createDirectory(directory);
                PrivateFiles.write(directory.resolve(uid), first + "\n");
                taken.put(uid, first);
            }
            return taken.get(uid);
        }
    }

    /** Any, so that a pod is unlikely to follow another in its ids. */
    private static long free(Pool pool, Set<Long> used) throws IOException {
        long[] free = LongStream.range(0, pool.count / LENGTH)
                .map(index -> pool.first + index * LENGTH)
                .filter(first -> !used.contains(first))
                .toArray();
        if (free.length == 0) {
            throw new IOException("all ID ranges that /etc/subuid assigns to " + OWNER + " are in use by other pods");
        }
        return free[ThreadLocalRandom.current().nextInt(free.length)];
    }

    private Pool pool() throws IOException {
        Optional<Pool> users = subordinate("subuid");
        if (!users.equals(subordinate("subgid"))) {
            throw new IOException("/etc/subuid and /etc/subgid must assign the same range to " + OWNER);
        }
        return users.orElse(USUAL);
    }

    private Optional<Pool> subordinate(String name) throws IOException {
        Path file = etc.resolve(name);
        List<String> lines = Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith(OWNER + ":"))
                        .toList()
                : List.of();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        if (lines.size() == 1 && lines.get(0).strip().matches(OWNER + "(:\\d{1,10}){2}")) {
            String[] fields = lines.get(0).strip().split(":", -1);
            Pool pool = new Pool(Long.parseLong(fields[1]), Long.parseLong(fields[2]));
            if (pool.first > 0
                    && pool.first % LENGTH == 0
                    && pool.count % LENGTH == 0
                    && pool.first + pool.count <= 1L << 32) {
                // the very last id is none
                return Optional.of(new Pool(pool.first, Math.min(pool.count, (1L << 32) - LENGTH - pool.first)));
            }
        }
        throw new IOException("/etc/" + name + " must assign " + OWNER
                + " one range, whose start and length are multiples of " + LENGTH);
    }

    @Override
    public void release(String uid) throws IOException {
        synchronized (lock) {
            if (taken.containsKey(uid)) {
                Files.deleteIfExists(directory.resolve(uid));
                taken.remove(uid);
            }
        }
    }

    @Override
    public void keepOnly(Set<String> uids) {
        synchronized (lock) {
            for (String uid : List.copyOf(taken.keySet())) {
                try {
                    if (!uids.contains(uid)) {
                        release(uid);
                    }
                } catch (IOException e) {
                    LOG.warn("Failed to release the user ID range of the deleted pod {}: {}", uid, e.toString());
                }
            }
        }
    }
}
