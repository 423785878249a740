package org.nakhoda.node.image;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.ImageSettings;
import org.nakhoda.node.cri.v1.Image;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records the credentials with which each image was pulled, which decide who may use it without contacting its registry.
 *
 * <p>An image that the agent did not pull is <em>preloaded</em>, and by default everybody's. So a pull is noted on the disk before it
 * begins, and what appears under its name is nobody's until the pull's end is noted, too, even if the agent dies between.
 */
public final class ImagePullAuthorizationRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePullAuthorizationRecords.class);
    private static final int MOST_PROOFS = 200;

    private final Object lock = new Object();
    private final Path file;
    private final ImageSettings settings;

    /** By the image's id, then by repository. */
    @GuardedBy("lock")
    private final Map<String, Map<String, Access>> pulled = new TreeMap<>();

    /** By the whole name of what is or was being pulled: the id of the preloaded image that had it before, or "". */
    @GuardedBy("lock")
    private final Map<String, String> begun = new TreeMap<>();

    /** The names in {@link #begun} once for each pull that still runs. */
    @GuardedBy("lock")
    private final List<String> running = new ArrayList<>();

    /** The file could not be read once: it is not known what was preloaded. */
    @GuardedBy("lock")
    private boolean lost;

    @GuardedBy("lock")
    private long changes;

    private record Access(boolean preloaded, Set<String> proofs) {}

    public ImagePullAuthorizationRecords(Path file, ImageSettings settings) {
        this.file = file;
        this.settings = settings;
        try {
            JsonNode saved = Files.exists(file)
                    ? Json.parse(Files.readAllBytes(file))
                    : Json.object().put("lost", false);
            lost = saved.path("lost").asBoolean(true);
            saved.path("begun")
                    .properties()
                    .forEach(one -> begun.put(one.getKey(), one.getValue().asString("")));
            for (Map.Entry<String, JsonNode> image : saved.path("pulled").properties()) {
                Map<String, Access> repositories = new TreeMap<>();
                image.getValue().properties().forEach(one -> repositories.put(one.getKey(), access(one.getValue())));
                pulled.put(image.getKey(), repositories);
            }
        } catch (IOException | JacksonException e) {
            lost = true;
        }
        if (lost) {
            LOG.error(
                    "Image pull records in {} were corrupt, so credentials are verified again for every"
                            + " image; to trust the images on this node, delete the file and restart the agent",
                    file);
        }
    }

    private static Access access(JsonNode saved) {
        return new Access(
                saved.path("preloaded").asBoolean(false),
                saved.path("proofs")
                        .valueStream()
                        .map(one -> one.asString(""))
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /**
     * @param name by which a pod asks for the image
     * @param proofs the pod's; asked for only if they matter
     */
    boolean mayUse(String name, Image image, Supplier<Set<String>> proofs) {
        String repository = ImageReferences.repository(name);
        Set<String> accepted;
        synchronized (lock) {
            boolean exempt =
                    switch (settings.verification()) {
                        case NEVER -> true;
                        case ALWAYS -> false;
                        case PRELOADED -> isPreloadedLocked(repository, image);
                        case ALLOWLISTED -> isAllowlisted(repository) && isPreloadedLocked(repository, image);
                    };
            if (exempt) {
                return true;
            }
            Access access = pulled.getOrDefault(image.getId(), Map.of()).get(repository);
            accepted = access == null ? Set.of() : Set.copyOf(access.proofs);
        }
        return accepted.contains(RegistryCredential.EVERYBODY)
                || (!accepted.isEmpty() && !Collections.disjoint(accepted, proofs.get()));
    }

    private boolean isAllowlisted(String repository) {
        return settings.allowlist().stream()
                .anyMatch(one -> one.endsWith("/*")
                        ? repository.startsWith(one.substring(0, one.length() - 1))
                        : repository.equals(ImageReferences.repository(one)));
    }

    @GuardedBy("lock")
    private boolean isPreloadedLocked(String repository, Image image) {
        Map<String, Access> known = pulled.getOrDefault(image.getId(), Map.of());
        if (known.containsKey(repository)) {
            return known.get(repository).preloaded;
        }
        Set<String> names = names(image);
        List<String> arriving = begun.entrySet().stream()
                .filter(one ->
                        !one.getValue().equals(image.getId()) && (names.isEmpty() || names.contains(one.getKey())))
                .map(one -> ImageReferences.repository(one.getKey()))
                .toList();
        if (names.stream().map(ImageReferences::repository).noneMatch(repository::equals)) {
            // runtimes also find an image by its id, or the beginning of it
            return !lost && arriving.isEmpty() && known.values().stream().allMatch(Access::preloaded);
        }
        return !arriving.contains(repository) && (!lost || repository.startsWith("localhost/"));
    }

    private static Set<String> names(Image image) {
        return Stream.concat(image.getRepoTagsList().stream(), image.getRepoDigestsList().stream())
                .map(ImageReferences::whole)
                .collect(Collectors.toSet());
    }

    /**
     * Must be followed by {@link #end}, unless it throws.
     *
     * @param present what has this name now
     */
    void begin(String name, Optional<Image> present) throws IOException {
        String whole = ImageReferences.whole(name);
        synchronized (lock) {
            boolean preloaded =
                    present.isPresent() && isPreloadedLocked(ImageReferences.repository(name), present.get());
            begun.putIfAbsent(whole, preloaded ? present.get().getId() : "");
            saveLocked();
            running.add(whole);
        }
    }

    /** Between {@link #begin} and {@link #end}. */
    void succeeded(String name, Image image, Set<String> proofs) throws IOException {
        synchronized (lock) {
            Set<String> names = names(image);
            if (names.stream().map(ImageReferences::repository).noneMatch(ImageReferences.repository(name)::equals)) {
                // CRI-O completes short names by a list of its own: under the name that it has chosen the image is not
                // preloaded either
                for (String chosen : names) {
                    noteLocked(chosen, image.getId());
                }
            }
            Set<String> accepted = noteLocked(ImageReferences.whole(name), image.getId()).proofs;
            if (!accepted.contains(RegistryCredential.EVERYBODY)) {
                accepted.addAll(proofs);
                // the oldest go; their pods have to ask the registry once more
                accepted.stream()
                        .limit(Math.max(0, accepted.size() - MOST_PROOFS))
                        .toList()
                        .forEach(accepted::remove);
            }
            saveLocked();
        }
    }

    @GuardedBy("lock")
    private Access noteLocked(String whole, String imageId) {
        return pulled.computeIfAbsent(imageId, id -> new TreeMap<>())
                .computeIfAbsent(
                        ImageReferences.repository(whole),
                        repository -> new Access(imageId.equals(begun.get(whole)), new LinkedHashSet<>()));
    }

    void end(String name) {
        synchronized (lock) {
            running.remove(ImageReferences.whole(name));
            changes++;
        }
    }

    /** Forgets images that are gone and pulls that are over; what one that was cut off has left stays nobody's. */
    void tidy(Supplier<List<Image>> runtime) throws IOException {
        long before;
        synchronized (lock) {
            before = changes;
        }
        List<Image> images = runtime.get();
        synchronized (lock) {
            if (changes != before) {
                return; // the list may be older than a record; the pull that made it will tidy up
            }
            for (String whole : List.copyOf(begun.keySet())) {
                if (!running.contains(whole)) {
                    for (Image image : images) {
                        if (names(image).contains(whole)) {
                            noteLocked(whole, image.getId());
                        }
                    }
                    begun.remove(whole);
                }
            }
            pulled.keySet().retainAll(images.stream().map(Image::getId).collect(Collectors.toSet()));
            saveLocked();
        }
    }

    @GuardedBy("lock")
    private void saveLocked() throws IOException {
        changes++;
        ObjectNode saved = Json.object().put("lost", lost);
        begun.forEach(saved.putObject("begun")::put);
        ObjectNode images = saved.putObject("pulled");
        pulled.forEach((id, repositories) -> {
            ObjectNode image = images.putObject(id);
            repositories.forEach((repository, access) -> access.proofs.forEach(image.putObject(repository)
                    .put("preloaded", access.preloaded)
                    .putArray("proofs")::add));
        });
        PrivateFiles.writeDurably(file, Json.bytes(saved));
    }
}
