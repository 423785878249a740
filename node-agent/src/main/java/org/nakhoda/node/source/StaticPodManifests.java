package org.nakhoda.node.source;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nakhoda.api.core.PodDefaults;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.volume.PodDirectoryLayout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Static pods out of a file as people save it: UTF-8 or UTF-16, with a byte-order mark or without, several documents, lists. They are
 * named after the node, and their uid is the hash of what was read: a changed manifest is another pod.
 */
record StaticPodManifests(String nodeName, KubernetesSerialization serialization) {
    private static final Pattern DOCUMENT_START = Pattern.compile("^(?=---(\\s|$))", Pattern.MULTILINE);
    private static final Pattern NO_CONTENT = Pattern.compile("(---|\\.\\.\\.)?\\s*(#.*)?|%.*");

    /**
     * @param source "file" or "http"
     * @throws IllegalArgumentException which names the line
     */
    List<Pod> pods(byte[] content, String source, String origin) {
        List<Pod> pods = new ArrayList<>();
        int linesBefore = 0;
        for (String document : DOCUMENT_START.split(text(content))) {
            if (!document.lines().allMatch(NO_CONTENT.asMatchPredicate())) {
                try {
                    // so that the parser counts lines as the file has them
                    JsonNode tree = Yaml.parse("\n".repeat(linesBefore) + document);
                    Iterable<JsonNode> items = tree.has("items") ? tree.path("items") : List.of(tree);
                    items.forEach(item -> pods.add(pod(item, source, origin)));
                } catch (RuntimeException e) {
                    throw new IllegalArgumentException(
                            "the document starting at line " + (linesBefore + 1) + ": " + e.getMessage(), e);
                }
            }
            linesBefore += (int) document.lines().count();
        }
        return pods;
    }

    private static String text(byte[] content) {
        Charset charset = StandardCharsets.UTF_8;
        if (content.length >= 2 && (content[0] == (byte) 0xff || content[1] == 0)) {
            charset = StandardCharsets.UTF_16LE;
        } else if (content.length >= 2 && (content[0] == (byte) 0xfe || content[0] == 0)) {
            charset = StandardCharsets.UTF_16BE;
        }
        String text;
        try {
            text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException e) {
            text = new String(content, Charset.forName("windows-1252"));
        }
        return text.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n");
    }

    private Pod pod(JsonNode tree, String source, String origin) {
        if (!"Pod".equals(tree.path("kind").asString(""))) {
            throw new IllegalArgumentException("kind is \"" + tree.path("kind").asString("") + "\", not Pod");
        }
        String hash = hash(Json.bytes(tree), origin);
        ObjectNode complete = ((ObjectNode) tree).deepCopy();
        PodDefaults.applyToPod(complete);
        Pod pod = serialization.unmarshal(new String(Json.bytes(complete), StandardCharsets.UTF_8), Pod.class);
        if (pod.getSpec() == null || pod.getSpec().getContainers().isEmpty()) {
            throw new IllegalArgumentException("spec.containers is missing");
        }
        ObjectMeta meta = pod.getMetadata();
        if (meta == null || meta.getName() == null || meta.getName().isEmpty()) {
            throw new IllegalArgumentException("metadata.name is missing");
        }
        requireSafeNames(pod);
        return new PodBuilder(pod)
                .editMetadata()
                .withName(meta.getName() + "-" + nodeName)
                .withNamespace(meta.getNamespace() == null ? "default" : meta.getNamespace())
                .withUid(hash)
                .addToAnnotations(PodSpecs.CONFIG_HASH, hash)
                .addToAnnotations(PodSpecs.CONFIG_SOURCE, source)
                .addToAnnotations("kubernetes.io/config.seen", Instant.now().toString())
                .endMetadata()
                .editSpec()
                .withNodeName(nodeName)
                .addNewToleration()
                .withOperator("Exists")
                .withEffect("NoExecute")
                .endToleration()
                .endSpec()
                .build();
    }

    /** The API has not validated a static pod, and these names become directories. */
    private static void requireSafeNames(Pod pod) {
        PodDirectoryLayout.segment(pod.getMetadata().getName());
        Optional.ofNullable(pod.getMetadata().getNamespace())
                .filter(name -> !name.isEmpty())
                .ifPresent(PodDirectoryLayout::segment);
        PodSpecs.allContainers(pod).forEach(container -> PodDirectoryLayout.segment(container.getName()));
        pod.getSpec().getVolumes().forEach(volume -> PodDirectoryLayout.segment(volume.getName()));
    }

    private String hash(byte[] content, String origin) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((nodeName + "\0" + origin + "\0").getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(content)).substring(0, 32);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
