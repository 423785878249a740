package org.nakhoda.apiserver.discovery.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.SubresourceDiscoveryInfo;
import org.nakhoda.apiserver.request.representation.DeletionResponsePolicy;

/** The paths and operations of a kind, in terms that both versions of OpenAPI are written from. */
final class OpenApiPaths {
    private final Catalogue catalogue;
    private final SchemaDefinitions definitions;

    OpenApiPaths(Catalogue catalogue, SchemaDefinitions definitions) {
        this.catalogue = catalogue;
        this.definitions = definitions;
    }

    List<Operation.Path> of(ResourceType type) {
        List<Operation.Path> paths = new ArrayList<>();
        String base = (type.group().isEmpty() ? "/api/" : "/apis/") + type.apiVersion() + "/";
        String plural = type.resource().resource();
        String collection = type.namespaced() ? base + "namespaces/{namespace}/" + plural : base + plural;
        List<String> variables = type.namespaced() ? List.of("namespace") : List.of();
        if (type.namespaced() && type.verbs().contains("list")) {
            paths.add(new Operation.Path(base + plural, List.of(), List.of(list(type, "ForAllNamespaces"))));
        }
        paths.add(new Operation.Path(collection, variables, collectionOperations(type)));
        List<String> itemVariables = new ArrayList<>(List.of("name"));
        itemVariables.addAll(variables);
        paths.add(new Operation.Path(collection + "/{name}", itemVariables, itemOperations(type)));
        for (String name : type.subresources().stream().sorted().toList()) {
            SubresourceDiscoveryInfo sub = SubresourceDiscoveryInfo.of(type, name);
            paths.add(new Operation.Path(
                    collection + "/{name}/" + name, itemVariables, subresourceOperations(type, sub)));
            if (name.equals("proxy")) {
                List<String> further = new ArrayList<>(itemVariables);
                further.add("path");
                paths.add(new Operation.Path(
                        collection + "/{name}/proxy/{path}",
                        further,
                        subresourceOperations(type, sub).stream()
                                .map(operation -> operation.named(operation.id() + "WithPath"))
                                .toList()));
            }
        }
        if (type.verbs().contains("watch") && type.schema().declared() == null) {
            watches(type, base + "watch/", paths);
        }
        paths.removeIf(path -> path.operations().isEmpty());
        return paths;
    }

    /** The older way to watch, by path. */
    private void watches(ResourceType type, String base, List<Operation.Path> paths) {
        String plural = type.resource().resource();
        if (type.namespaced()) {
            String inOne = base + "namespaces/{namespace}/" + plural;
            paths.add(watch(type, base + plural, "ListForAllNamespaces"));
            paths.add(watch(type, inOne, "List", "namespace"));
            paths.add(watch(type, inOne + "/{name}", "", "name", "namespace"));
        } else {
            paths.add(watch(type, base + plural, "List"));
            paths.add(watch(type, base + plural + "/{name}", "", "name"));
        }
    }

    private Operation.Path watch(ResourceType type, String path, String suffix, String... variables) {
        Operation operation = new Operation(
                "get",
                suffix.isEmpty() ? "watch" : "watchlist",
                id("watch", type, suffix),
                "Watch objects of kind " + type.kind() + ". Deprecated: list with watch=true.",
                kind(type),
                null,
                List.of(),
                definitions.watchEvent(),
                200,
                Operation.SELECT);
        return new Operation.Path(path, List.of(variables), List.of(operation));
    }

    private List<Operation> collectionOperations(ResourceType type) {
        List<Operation> operations = new ArrayList<>();
        String schema = definitions.kind(type);
        Operation.Kind kind = kind(type);
        if (type.verbs().contains("list")) {
            operations.add(list(type, ""));
        }
        if (type.verbs().contains("create")) {
            operations.add(new Operation(
                    "post",
                    "post",
                    id("create", type, ""),
                    "Create " + article(type),
                    kind,
                    schema,
                    Operation.JSON,
                    schema,
                    201,
                    Operation.WRITE));
        }
        if (type.verbs().contains("deletecollection")) {
            List<Operation.Parameter> parameters = new ArrayList<>(Operation.SELECT);
            parameters.removeIf(
                    parameter -> parameter.name().toLowerCase(Locale.ROOT).contains("watch"));
            parameters.addAll(Operation.DELETE);
            operations.add(new Operation(
                    "delete",
                    "deletecollection",
                    id("delete", "Collection", type, ""),
                    "Delete a collection of " + type.kind(),
                    kind,
                    SchemaDefinitions.DELETE_OPTIONS,
                    Operation.JSON,
                    SchemaDefinitions.STATUS,
                    200,
                    parameters));
        }
        return operations;
    }

    private Operation list(ResourceType type, String suffix) {
        return new Operation(
                "get",
                "list",
                id("list", type, suffix),
                "List or watch objects of kind " + type.kind(),
                kind(type),
                null,
                List.of(),
                definitions.list(type),
                200,
                Operation.SELECT);
    }

    private List<Operation> itemOperations(ResourceType type) {
        List<Operation> operations = new ArrayList<>();
        String schema = definitions.kind(type);
        Operation.Kind kind = kind(type);
        for (String verb : List.of("get", "update", "patch")) {
            if (type.verbs().contains(verb)) {
                operations.add(onObject(type, verb, id(idVerb(verb), type, ""), type.kind(), kind, schema));
            }
        }
        if (type.verbs().contains("delete")) {
            operations.add(new Operation(
                    "delete",
                    "delete",
                    id("delete", type, ""),
                    "Delete " + article(type),
                    kind,
                    SchemaDefinitions.DELETE_OPTIONS,
                    Operation.JSON,
                    DeletionResponsePolicy.isObject(type) ? schema : SchemaDefinitions.STATUS,
                    200,
                    Operation.DELETE));
        }
        return operations;
    }

    /** What is passed on is passed on whatever its method is. */
    private static List<String> methods(SubresourceDiscoveryInfo sub) {
        return sub.name().equals("proxy")
                ? Stream.concat(sub.verbs().stream(), Stream.of("head", "options"))
                        .toList()
                : List.copyOf(sub.verbs());
    }

    private List<Operation> subresourceOperations(ResourceType type, SubresourceDiscoveryInfo sub) {
        String suffix = Character.toUpperCase(sub.name().charAt(0)) + sub.name().substring(1);
        Operation.Kind kind = new Operation.Kind(sub.group(), sub.version(), sub.kind());
        ResourceType body = sub.name().equals("log")
                ? null
                : catalogue.byKind(sub.group(), sub.version(), sub.kind()).orElse(null);
        String what = sub.name() + " of " + article(type);
        List<Operation> operations = new ArrayList<>();
        for (String verb : methods(sub)) {
            String id = id(idVerb(verb), type, suffix);
            if (body == null && !sub.name().equals("log")) {
                String connect = id("connect", capital(method(verb)), type, suffix);
                operations.add(new Operation(
                        method(verb),
                        "connect",
                        connect,
                        "Connect to " + what,
                        kind,
                        null,
                        List.of(),
                        null,
                        200,
                        Operation.CONNECTIONS.getOrDefault(sub.name(), List.of())));
            } else if (verb.equals("create")) {
                String schema = definitions.kind(body);
                operations.add(new Operation(
                        "post",
                        "post",
                        id,
                        "Create " + what,
                        kind,
                        schema,
                        Operation.JSON,
                        schema,
                        201,
                        Operation.WRITE));
            } else if (body == null) {
                operations.add(new Operation(
                        "get",
                        "get",
                        id,
                        "Read " + what,
                        kind,
                        null,
                        List.of(),
                        null,
                        200,
                        Operation.CONNECTIONS.getOrDefault(sub.name(), Operation.READ_ONE)));
            } else {
                operations.add(onObject(type, verb, id, what, kind, definitions.kind(body)));
            }
        }
        return operations;
    }

    private static Operation onObject(
            ResourceType type, String verb, String id, String what, Operation.Kind kind, String schema) {
        return switch (verb) {
            case "get" ->
                new Operation("get", "get", id, "Read " + what, kind, null, List.of(), schema, 200, Operation.READ_ONE);
            case "update" ->
                new Operation(
                        "put",
                        "put",
                        id,
                        "Replace " + what,
                        kind,
                        schema,
                        Operation.JSON,
                        schema,
                        200,
                        Operation.WRITE);
            case "patch" ->
                new Operation(
                        "patch",
                        "patch",
                        id,
                        "Update parts of " + what,
                        kind,
                        SchemaDefinitions.PATCH,
                        type.mergesStrategically() ? Operation.PATCHES : Operation.PLAIN_PATCHES,
                        schema,
                        200,
                        Operation.PATCH);
            case "delete" ->
                new Operation("delete", "delete", id, "Delete " + what, kind, null, List.of(), schema, 200, List.of());
            default -> throw new IllegalArgumentException("no operation for the verb " + verb);
        };
    }

    private static String method(String verb) {
        return switch (verb) {
            case "create" -> "post";
            case "update" -> "put";
            default -> verb;
        };
    }

    private static String idVerb(String verb) {
        return switch (verb) {
            case "get" -> "read";
            case "update" -> "replace";
            default -> verb;
        };
    }

    private static Operation.Kind kind(ResourceType type) {
        return new Operation.Kind(type.group(), type.version(), type.kind());
    }

    private static String article(ResourceType type) {
        return ("AEIOU".indexOf(type.kind().charAt(0)) >= 0 ? "an " : "a ") + type.kind();
    }

    /** Such as {@code readCoreV1NamespacedPodStatus}. */
    private static String id(String verb, ResourceType type, String suffix) {
        return id(verb, "", type, suffix);
    }

    /** @param how what is done beyond the verb, which stands after the version */
    private static String id(String verb, String how, ResourceType type, String suffix) {
        boolean namespaced = type.namespaced() && !suffix.endsWith("ForAllNamespaces");
        return verb
                + inId(type.group().isEmpty() ? "core" : type.group())
                + capital(type.version())
                + how
                + (namespaced ? "Namespaced" : "")
                + type.kind()
                + suffix;
    }

    /** A group as operations' ids name it. */
    static String inId(String group) {
        String own = group.endsWith(".k8s.io") ? group.substring(0, group.length() - ".k8s.io".length()) : group;
        return Stream.of(own.split("\\.")).map(OpenApiPaths::capital).collect(Collectors.joining());
    }

    private static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
