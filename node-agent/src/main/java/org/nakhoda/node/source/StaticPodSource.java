package org.nakhoda.node.source;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Yaml;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pods of this node alone, out of a folder of manifests and, if there is one, a URL. What cannot be read any more keeps the pods that it had. */
public final class StaticPodSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaticPodSource.class);
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int URL_EVERY = 10;

    private final Path directory;
    private final Optional<URI> url;
    private final StaticPodManifests manifests;
    private final Consumer<Pod> wanted;
    private final Consumer<String> unwanted;
    private final Thread reader = new Thread(this::run, "static-pods");

    /** By file or URL. */
    private final Map<String, ParsedManifest> read = new TreeMap<>();

    private Set<String> known = Set.of();
    private volatile boolean closed;

    private record ParsedManifest(ByteBuffer content, List<Pod> pods) {}

    /** @param unwanted gets the uid */
    public StaticPodSource(
            Path directory,
            Optional<URI> url,
            String nodeName,
            KubernetesSerialization serialization,
            Consumer<Pod> wanted,
            Consumer<String> unwanted) {
        this.directory = directory;
        this.url = url;
        this.manifests = new StaticPodManifests(nodeName, serialization);
        this.wanted = wanted;
        this.unwanted = unwanted;
        reader.setDaemon(true);
    }

    /** Reads once and goes on looking for changes. */
    public void start() throws IOException {
        Files.createDirectories(directory);
        url.ifPresent(this::fetch);
        update();
        reader.start();
    }

    private void run() {
        for (int turn = 1; !closed; turn++) {
            try {
                Thread.sleep(EVERY.toMillis());
                if (turn % URL_EVERY == 0) {
                    url.ifPresent(this::fetch);
                }
                update();
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                LOG.warn("Failed to read the static pod manifests in {}: {}", directory, e.toString());
            }
        }
    }

    void update() throws IOException {
        Set<String> origins = new HashSet<>(url.map(URI::toString).stream().toList());
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(directory, "[!.]*.{yaml,yml,json,YAML,YML,JSON}")) {
            for (Path file : entries) {
                if (Files.isRegularFile(file)) {
                    origins.add(file.toString());
                    take(Files.readAllBytes(file), "file", file.toString());
                }
            }
        }
        read.keySet().retainAll(origins);
        Map<String, Pod> byName = new LinkedHashMap<>();
        read.values().forEach(one -> one.pods.forEach(pod -> byName.putIfAbsent(name(pod), pod)));
        Set<String> before = known;
        known = byName.values().stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        before.stream().filter(uid -> !known.contains(uid)).forEach(unwanted);
        for (Pod pod : byName.values()) {
            if (!before.contains(pod.getMetadata().getUid())) {
                LOG.info("Found static pod {}", name(pod));
                wanted.accept(pod);
            }
        }
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    private void take(byte[] content, String source, String origin) {
        ParsedManifest before = read.getOrDefault(origin, new ParsedManifest(null, List.of()));
        if (ByteBuffer.wrap(content).equals(before.content)) {
            return;
        }
        List<Pod> pods = before.pods;
        try {
            pods = manifests.pods(content, source, origin);
        } catch (IllegalArgumentException e) {
            LOG.error("Invalid static pod manifest {}, keeping its previous pods: {}", origin, e.getMessage());
        }
        read.put(origin, new ParsedManifest(ByteBuffer.wrap(content), pods));
        Set<String> names = new HashSet<>();
        read.values().stream()
                .flatMap(one -> one.pods.stream())
                .map(StaticPodSource::name)
                .filter(name -> !names.add(name))
                .forEach(name -> LOG.error("Static pod {} is defined twice; using the first by file name", name));
    }

    private void fetch(URI from) {
        try {
            URLConnection connection = from.toURL().openConnection();
            connection.setConnectTimeout((int) TIMEOUT.toMillis());
            connection.setReadTimeout((int) TIMEOUT.toMillis());
            try (InputStream in = connection.getInputStream()) {
                take(in.readNBytes(4 * Yaml.MAX_CHARACTERS), "http", from.toString());
            }
        } catch (IOException e) {
            LOG.warn("Failed to read static pods from {}, keeping the previous ones: {}", from, e.toString());
        }
    }

    @Override
    public void close() {
        closed = true;
        reader.interrupt();
    }
}
