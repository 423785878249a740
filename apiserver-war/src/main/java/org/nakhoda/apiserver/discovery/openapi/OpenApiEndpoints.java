package org.nakhoda.apiserver.discovery.openapi;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.discovery.CachedDocument;
import org.nakhoda.apiserver.discovery.CatalogueDerivedCache;
import org.nakhoda.apiserver.discovery.DocumentMediaTypeNegotiation;
import org.nakhoda.apiserver.discovery.KindsByGroupVersion;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code /openapi/v2} and {@code /openapi/v3}. Every document is made when it is first asked for; after the catalogue
 * has changed only the documents of the groups and versions that changed are made again.
 */
public final class OpenApiEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(OpenApiEndpoints.class);

    /** What clients ask for; the '@' is not allowed in a media type, so the answer is named without it. */
    private static final String PROTOBUF_ASKED = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

    private static final String PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
    private static final List<String> V2_FORMS = List.of(ApiResponse.JSON, PROTOBUF_ASKED, PROTOBUF);
    private static final List<String> V3_FORMS = List.of(ApiResponse.JSON);

    private final Catalogue catalogue;
    private final Supplier<Map<String, String>> remotes;
    private final String version;
    private final CatalogueDerivedCache<Map<String, List<ResourceType>>> byPath;
    private final Supplier<List<JsonNode>> remoteSwaggers;
    private volatile MadeV2 v2;
    private final ConcurrentMap<String, V3> v3 = new ConcurrentHashMap<>();

    /** The two forms are made from one tree, which is not kept. */
    private record V2(CachedDocument json, CachedDocument protobuf) {}

    /** What the document was made of: lists that stay the same as long as nothing changes. */
    private record MadeV2(List<ResourceType> types, List<JsonNode> remotes, V2 document) {}

    private record V3(List<ResourceType> types, CachedDocument document) {}

    /**
     * @param remotes the documents of version 3 that other servers have: from a path such as {@code apis/GROUP/VERSION} to
     *     where the document is found under this server's address
     * @param remoteSwaggers the documents of version 2 that other servers have; the same list as long as they stay as they are
     */
    public OpenApiEndpoints(
            Catalogue catalogue,
            Supplier<Map<String, String>> remotes,
            Supplier<List<JsonNode>> remoteSwaggers,
            VersionInfo version) {
        this.catalogue = catalogue;
        this.remotes = remotes;
        this.remoteSwaggers = remoteSwaggers;
        this.version = version.gitVersion();
        this.byPath = new CatalogueDerivedCache<>(catalogue, OpenApiEndpoints::byPath);
    }

    /** Such as {@code api/v1} and {@code apis/apps/v1}. */
    private static Map<String, List<ResourceType>> byPath(List<ResourceType> types) {
        Map<String, List<ResourceType>> paths = new LinkedHashMap<>();
        new KindsByGroupVersion(types)
                .groups()
                .forEach((group, versions) -> versions.forEach((name, resources) -> paths.put(
                        (group.isEmpty() ? "api/" : "apis/") + KindsByGroupVersion.name(group, name),
                        List.copyOf(resources))));
        return paths;
    }

    private V2 v2() {
        List<ResourceType> types = List.copyOf(catalogue.all());
        List<JsonNode> others = remoteSwaggers.get();
        MadeV2 known = v2;
        if (known == null || known.remotes() != others || !known.types().equals(types)) {
            known = new MadeV2(types, others, makeV2(types, others));
            v2 = known;
        }
        return known.document();
    }

    /** Another server's document that cannot be merged or written is left out: the rest is needed all the same. */
    private V2 makeV2(List<ResourceType> types, List<JsonNode> others) {
        ObjectNode tree = new OpenApiV2Builder().document(catalogue, types, version);
        if (!others.isEmpty()) {
            try {
                ObjectNode merged = tree.deepCopy();
                others.forEach(other -> OpenApiV2Merger.add(merged, other));
                return written(merged);
            } catch (RuntimeException e) {
                LOG.warn(
                        "Failed to merge the OpenAPI v2 documents of aggregated API servers, omitting them: {}",
                        e.toString());
            }
        }
        return written(tree);
    }

    private static V2 written(ObjectNode tree) {
        return new V2(CachedDocument.json(tree), new CachedDocument(PROTOBUF, GnosticEncoder.encode(tree)));
    }

    public ApiResponse v2Document(ApiRequest request) {
        return form(request, V2_FORMS).equals(ApiResponse.JSON)
                ? v2().json().answer(request)
                : v2().protobuf().answer(request);
    }

    private static String form(ApiRequest request, List<String> forms) {
        return DocumentMediaTypeNegotiation.choose(request, forms)
                .orElseThrow(() -> ApiException.of(
                        Reason.NOT_ACCEPTABLE,
                        "only the following media types are accepted: " + String.join(", ", forms)));
    }

    public ApiResponse v3Index(ApiRequest request) {
        form(request, V3_FORMS);
        ObjectNode root = Json.object();
        ObjectNode paths = root.putObject("paths");
        byPath.get().forEach((path, types) -> paths.putObject(path)
                .put("serverRelativeURL", hashed(path, document(path, types))));
        remotes.get().forEach((path, address) -> paths.putObject(path).put("serverRelativeURL", address));
        return CachedDocument.json(root).answer(request);
    }

    private static String hashed(String path, CachedDocument document) {
        return "/openapi/v3/" + path + "?hash=" + document.hash();
    }

    /**
     * With the current hash in the query, the response is immutable; an outdated hash is redirected.
     *
     * @param path such as {@code api/v1} or {@code apis/apps/v1}
     */
    public ApiResponse v3Document(ApiRequest request, String path) {
        form(request, V3_FORMS);
        List<ResourceType> types = byPath.get().get(path);
        if (types == null) {
            throw ApiException.of(Reason.NOT_FOUND, "there is no API " + path);
        }
        CachedDocument document = document(path, types);
        String hash = request.parameter("hash").orElse("");
        if (hash.isEmpty()) {
            return document.answer(request);
        }
        if (!hash.equals(document.hash())) {
            return new ApiResponse(
                    301,
                    Map.of("Location", hashed(path, document)),
                    new ApiResponse.Body.Whole(ApiResponse.JSON, new byte[0]));
        }
        return document.answer(request, Map.of("Cache-Control", "public, immutable, max-age=31536000"));
    }

    private CachedDocument document(String path, List<ResourceType> types) {
        return v3.compute(
                        path,
                        (p, known) -> known != null && known.types().equals(types)
                                ? known
                                : new V3(
                                        types,
                                        CachedDocument.json(
                                                new OpenApiV3Builder().document(catalogue, types, version))))
                .document();
    }
}
