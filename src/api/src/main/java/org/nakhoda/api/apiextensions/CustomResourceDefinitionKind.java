package org.nakhoda.api.apiextensions;

import java.util.List;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/** The declaration of a kind by a cluster's user. */
public final class CustomResourceDefinitionKind {
    public static final GroupResource RESOURCE = new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    /** The finalizer of a definition that waits for its objects to be gone. */
    public static final String CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

    private CustomResourceDefinitionKind() {}

    public static ResourceType declare() {
        return ResourceType.of("apiextensions.k8s.io", "v1", "CustomResourceDefinition")
                .plural("customresourcedefinitions")
                .shortNames("crd", "crds")
                .categories("api-extensions")
                .clusterScoped()
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of(
                        "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition"))
                .strategy(new CustomResourceDefinitionStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Scope", "Cluster or Namespaced", o -> JsonTreeAccessors.text(o, "spec", "scope")),
                        ColumnFactories.text("Versions", "The served versions", CustomResourceDefinitionKind::versions),
                        createdAt(),
                        ColumnFactories.wide("Group", "The API group", o -> JsonTreeAccessors.text(o, "spec", "group")),
                        ColumnFactories.wide(
                                "Kind",
                                "The kind of the objects",
                                o -> JsonTreeAccessors.text(o.path("spec"), "names", "kind")),
                        ColumnFactories.wide(
                                "ShortNames",
                                "Short names for kubectl",
                                o -> ColumnFactories.joined(o.at("/spec/names/shortNames"))),
                        new Column(
                                "Established",
                                "boolean",
                                "",
                                "Whether the resource is served",
                                1,
                                (object, now) -> BooleanNode.valueOf(CrdConditions.isTrue(object, "Established"))))
                .build();
    }

    private static String versions(ObjectNode definition) {
        return served(definition).stream()
                .map(name -> name.equals(stored(definition)) ? name + "(storage)" : name)
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static Column createdAt() {
        return new Column(
                "Created At",
                "date",
                "",
                "When the CustomResourceDefinition was created",
                0,
                (object, now) -> ColumnFactories.node(JsonTreeAccessors.text(object, "metadata", "creationTimestamp")));
    }

    /** The names of the versions that are served. */
    static List<String> served(tools.jackson.databind.JsonNode definition) {
        List<String> names = new java.util.ArrayList<>();
        for (var version : JsonTreeAccessors.objects(definition.path("spec"), "versions")) {
            if (JsonTreeAccessors.flag(version, "served")) {
                names.add(JsonTreeAccessors.text(version, "name"));
            }
        }
        return names;
    }

    /** The name of the version in which objects are stored; empty if the declaration names none. */
    public static String stored(tools.jackson.databind.JsonNode definition) {
        for (var version : JsonTreeAccessors.objects(definition.path("spec"), "versions")) {
            if (JsonTreeAccessors.flag(version, "storage")) {
                return JsonTreeAccessors.text(version, "name");
            }
        }
        return "";
    }
}
