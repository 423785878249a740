package org.nakhoda.api.apiextensions;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.ScalePaths;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes the kinds of the catalogue out of declarations. */
public final class CrdResourceTypeFactory {
    private CrdResourceTypeFactory() {}

    /**
     * The stored version first; empty while the declaration's names are not accepted.
     *
     * @param language understands the rules of the schemas
     * @param converter between the versions
     * @param generation tells which objects were stored before the declaration was as it is
     */
    public static List<ResourceType> declaredBy(
            JsonNode definition,
            CelValidationRules.Language language,
            VersionConverter converter,
            CrdVersionsSnapshot generation) {
        if (!CrdConditions.isTrue(definition, "Established")) {
            return List.of();
        }
        CustomResourceVersions versions = new CustomResourceVersions(definition, converter, generation);
        List<ResourceType> types = new ArrayList<>();
        String stored = CustomResourceDefinitionKind.stored(definition);
        for (ObjectNode version : JsonTreeAccessors.objects(definition.path("spec"), "versions")) {
            if (JsonTreeAccessors.text(version, "name").equals(stored)) {
                types.add(0, declare(definition, version, versions, language));
            } else if (JsonTreeAccessors.flag(version, "served")) {
                types.add(declare(definition, version, versions, language));
            }
        }
        return types;
    }

    /** Whether this version of a declaration is offered to clients. */
    public static boolean served(JsonNode definition, ResourceType type) {
        return CustomResourceDefinitionKind.served(definition).contains(type.version());
    }

    /**
     * Whether two states of a declaration declare the same: the rest of what may differ is the affair of whoever declared it.
     */
    public static boolean same(JsonNode definition, JsonNode other) {
        return CrdConditions.isTrue(definition, "Established") == CrdConditions.isTrue(other, "Established")
                && CrdConditions.isTrue(definition, "NamesAccepted") == CrdConditions.isTrue(other, "NamesAccepted")
                && CrdConditions.isTrue(definition, "Terminating") == CrdConditions.isTrue(other, "Terminating")
                && definition.path("spec").equals(other.path("spec"))
                && definition
                        .path("status")
                        .path("acceptedNames")
                        .equals(other.path("status").path("acceptedNames"));
    }

    private static ResourceType declare(
            JsonNode definition,
            ObjectNode version,
            CustomResourceVersions versions,
            CelValidationRules.Language language) {
        JsonNode spec = definition.path("spec");
        JsonNode names = definition.path("status").path("acceptedNames");
        JsonNode schema = version.path("schema").path("openAPIV3Schema");
        Scope scope = JsonTreeAccessors.text(spec, "scope").equals("Cluster") ? Scope.CLUSTER : Scope.NAMESPACED;
        JsonNode subresources = version.path("subresources");
        boolean status = subresources.path("status").isObject();
        ResourceType.Builder type = ResourceType.of(
                        JsonTreeAccessors.text(spec, "group"),
                        JsonTreeAccessors.text(version, "name"),
                        JsonTreeAccessors.text(names, "kind"))
                .plural(JsonTreeAccessors.text(names, "plural"))
                .singular(JsonTreeAccessors.text(names, "singular"))
                .listKind(JsonTreeAccessors.text(names, "listKind"))
                .shortNames(texts(names.path("shortNames")))
                .categories(texts(names.path("categories")))
                .updateNeedsRevision()
                .schema(versions.schema(JsonTreeAccessors.text(version, "name")))
                .strategy(new CustomResourceStrategy(
                        scope,
                        status,
                        schema,
                        CelValidationRules.statedIn(schema) ? language.of(schema) : CelValidationRules.NONE))
                .columns(columns(version))
                .conversion(new CustomResourceConversion(versions, JsonTreeAccessors.text(version, "name")));
        if (JsonTreeAccessors.flag(version, "deprecated")) {
            type.deprecated(deprecation(definition, version));
        }
        if (CrdConditions.isTrue(definition, "Terminating")) {
            type.verbs(ResourceType.ALL_VERBS.stream()
                    .filter(verb -> !verb.equals("create"))
                    .toArray(String[]::new));
        }
        if (scope == Scope.CLUSTER) {
            type.clusterScoped();
        }
        List<String> offered = new ArrayList<>();
        if (status) {
            offered.add("status");
        }
        JsonNode scale = subresources.path("scale");
        if (scale.isObject()) {
            offered.add("scale");
            type.scale(new ScalePaths(
                    pointer(JsonTreeAccessors.text(scale, "specReplicasPath")),
                    pointer(JsonTreeAccessors.text(scale, "statusReplicasPath")),
                    pointer(JsonTreeAccessors.text(scale, "labelSelectorPath"))));
        }
        type.subresources(offered.toArray(String[]::new));
        for (ObjectNode field : JsonTreeAccessors.objects(version, "selectableFields")) {
            String path = JsonTreeAccessors.text(field, "jsonPath");
            SimpleJsonPath read = SimpleJsonPath.parse(path);
            type.selectable(path.substring(1), object -> {
                JsonNode found = read.first(object);
                return found == null ? "" : JsonTreeAccessors.scalar(found);
            });
        }
        return type.build();
    }

    private static String[] texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(text -> texts.add(text.asString("")));
        return texts.toArray(String[]::new);
    }

    /** {@code .spec.replicas} as a JSON pointer; these paths have field names only. */
    private static String pointer(String path) {
        return path.replace('.', '/');
    }

    /** What clients of a deprecated version are told. */
    private static String deprecation(JsonNode definition, ObjectNode version) {
        JsonNode said = version.path("deprecationWarning");
        JsonNode spec = definition.path("spec");
        return said.isString()
                ? said.asString()
                : JsonTreeAccessors.text(spec, "group") + "/" + JsonTreeAccessors.text(version, "name") + " "
                        + JsonTreeAccessors.text(spec, "names", "kind") + " is deprecated";
    }

    private static Column[] columns(ObjectNode version) {
        List<Column> columns = new ArrayList<>(List.of(ColumnFactories.NAME));
        JsonNode declared = version.path("additionalPrinterColumns");
        if (declared.isEmpty()) {
            columns.add(ColumnFactories.AGE);
        }
        for (ObjectNode column : JsonTreeAccessors.objects(declared)) {
            SimpleJsonPath path = SimpleJsonPath.parse(JsonTreeAccessors.text(column, "jsonPath"));
            String type = JsonTreeAccessors.text(column, "type");
            columns.add(new Column(
                    JsonTreeAccessors.text(column, "name"),
                    type,
                    JsonTreeAccessors.text(column, "format"),
                    JsonTreeAccessors.text(column, "description"),
                    (int) JsonTreeAccessors.number(column, "priority", 0),
                    (object, now) -> cell(path, type, object, now)));
        }
        return columns.toArray(Column[]::new);
    }

    private static JsonNode cell(SimpleJsonPath path, String type, ObjectNode object, Instant now) {
        List<JsonNode> found = path.all(object);
        if (found.isEmpty() || found.get(0).isNull()) {
            return JsonNodeFactory.instance.nullNode();
        }
        JsonNode first = found.get(0);
        return switch (type) {
            case "date" ->
                ColumnFactories.instant(first.asString("")) == null
                        ? ColumnFactories.node("<invalid>")
                        : ColumnFactories.node(ColumnFactories.age(first.asString(""), now));
            case "integer" -> first.isNumber() ? first : JsonNodeFactory.instance.nullNode();
            case "boolean" -> first.isBoolean() ? first : JsonNodeFactory.instance.nullNode();
            default ->
                first.isContainer() || found.size() > 1
                        ? ColumnFactories.node(joined(found))
                        : ColumnFactories.node(JsonTreeAccessors.scalar(first));
        };
    }

    private static String joined(List<JsonNode> values) {
        if (values.size() == 1) {
            return new String(Json.bytes(values.get(0)), java.nio.charset.StandardCharsets.UTF_8);
        }
        return String.join(",", values.stream().map(JsonTreeAccessors::scalar).toList());
    }
}
