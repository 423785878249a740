package org.nakhoda.apiserver.discovery;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceExposure;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.SubresourceDiscoveryInfo;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Discovery as every client knows it: APIVersions, APIGroupList, APIGroup, APIResourceList. */
final class DiscoveryDocuments {
    private DiscoveryDocuments() {}

    /** {@code /api}. */
    static ObjectNode versions(Collection<String> versions, String serverAddress) {
        ObjectNode root = Json.object().put("kind", "APIVersions");
        versions.forEach(root.putArray("versions")::add);
        root.putArray("serverAddressByClientCIDRs")
                .addObject()
                .put("clientCIDR", "0.0.0.0/0")
                .put("serverAddress", serverAddress);
        return root;
    }

    /** {@code /apis}. */
    static ObjectNode groups(Map<String, Map<String, ServedGroups.Version>> groups) {
        ObjectNode root = Json.object().put("kind", "APIGroupList").put("apiVersion", "v1");
        ArrayNode list = root.putArray("groups");
        groups.forEach((group, versions) -> {
            if (!group.isEmpty()) {
                describe(list.addObject(), group, versions.keySet());
            }
        });
        return root;
    }

    /** {@code /apis/GROUP}. */
    static ObjectNode group(String group, Collection<String> versions) {
        return describe(Json.object().put("kind", "APIGroup").put("apiVersion", "v1"), group, versions);
    }

    private static ObjectNode describe(ObjectNode node, String group, Collection<String> versions) {
        node.put("name", group);
        ArrayNode list = node.putArray("versions");
        versions.forEach(version -> groupVersion(list.addObject(), group, version));
        groupVersion(
                node.putObject("preferredVersion"), group, versions.iterator().next());
        return node;
    }

    private static void groupVersion(ObjectNode node, String group, String version) {
        node.put("groupVersion", KindsByGroupVersion.name(group, version)).put("version", version);
    }

    /** {@code /api/v1} and {@code /apis/GROUP/VERSION}. */
    static ObjectNode resources(String group, String version, List<ResourceType> types, Catalogue catalogue) {
        ObjectNode root = Json.object().put("kind", "APIResourceList");
        if (!group.isEmpty()) {
            root.put("apiVersion", "v1");
        }
        root.put("groupVersion", KindsByGroupVersion.name(group, version));
        ArrayNode list = root.putArray("resources");
        for (ResourceType type : types) {
            resource(list.addObject(), type, catalogue.storage(type.storageResource()));
            type.subresources().stream()
                    .sorted()
                    .forEach(name -> subresource(list.addObject(), type, SubresourceDiscoveryInfo.of(type, name)));
        }
        return root;
    }

    private static void resource(ObjectNode node, ResourceType type, Optional<ResourceType> stored) {
        node.put("name", type.resource().resource())
                .put("singularName", type.singular())
                .put("namespaced", type.namespaced())
                .put("kind", type.kind());
        texts(node, "verbs", type.verbs());
        if (!type.shortNames().isEmpty()) {
            texts(node, "shortNames", type.shortNames());
        }
        if (!type.categories().isEmpty()) {
            texts(node, "categories", type.categories());
        }
        if (type.exposure() == ResourceExposure.STORED && type.verbs().contains("create")) {
            stored.ifPresent(as -> node.put("storageVersionHash", hash(as)));
        }
    }

    /** By which clients that move objects to another storage version see that it has changed. */
    private static String hash(ResourceType type) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest((type.group() + "/" + type.version() + "/" + type.kind()).getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(Arrays.copyOf(hash, 8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void subresource(ObjectNode node, ResourceType parent, SubresourceDiscoveryInfo sub) {
        node.put("name", parent.resource().resource() + "/" + sub.name())
                .put("singularName", "")
                .put("namespaced", parent.namespaced());
        if (!sub.group().equals(parent.group()) || !sub.version().equals(parent.version())) {
            node.put("group", sub.group()).put("version", sub.version());
        }
        node.put("kind", sub.kind());
        texts(node, "verbs", sub.verbs());
    }

    static void texts(ObjectNode node, String field, List<String> values) {
        values.forEach(node.putArray(field)::add);
    }
}
