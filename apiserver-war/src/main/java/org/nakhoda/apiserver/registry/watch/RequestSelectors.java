package org.nakhoda.apiserver.registry.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.Conversion;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.selector.FieldSelector;
import org.nakhoda.api.selector.InvalidSelectorException;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which objects of a collection a request is about: its label and field selectors.
 *
 * @param type the kind in whose shape the fields are read; null if the store has them indexed
 */
public record RequestSelectors(LabelSelector labels, FieldSelector fields, ResourceType type) {
    private static final String NAME = "metadata.name";
    private static final String NAMESPACE = "metadata.namespace";
    private static final String NODE_NAME = "spec.nodeName";

    public static final RequestSelectors ALL =
            new RequestSelectors(LabelSelector.everything(), FieldSelector.everything(), null);

    /**
     * @throws ApiException BAD_REQUEST if a selector cannot be read or names a field that the kind cannot select by
     */
    public static RequestSelectors of(ApiRequest request, ResourceType type) {
        List<String> labels = request.query().get("labelSelector");
        List<String> fields = request.query().get("fieldSelector");
        if (labels == null && fields == null) {
            return ALL;
        }
        LabelSelector byLabels;
        FieldSelector byFields;
        try {
            byLabels = LabelSelector.parse(labels == null ? "" : labels.get(0));
        } catch (InvalidSelectorException e) {
            throw ApiException.badRequest("unable to parse requirement: " + e.getMessage());
        }
        try {
            byFields = FieldSelector.parse(fields == null ? "" : fields.get(0));
        } catch (InvalidSelectorException e) {
            throw ApiException.badRequest(e.getMessage());
        }
        byFields.terms().forEach(term -> known(term.field(), type));
        if (type.conversion() == null) {
            return new RequestSelectors(byLabels, byFields, null);
        }
        return type.conversion().isIndexed()
                ? new RequestSelectors(byLabels, indexed(byFields, type.conversion()), null)
                : new RequestSelectors(byLabels, byFields, type);
    }

    private static FieldSelector indexed(FieldSelector fields, Conversion conversion) {
        return new FieldSelector(fields.terms().stream()
                .map(term -> new FieldSelector.Term(conversion.indexedAs(term.field()), term.equal(), term.value()))
                .toList());
    }

    /** Only what is called {@code name} of what is selected; everything that is, if it is empty. */
    public RequestSelectors named(String name) {
        if (name.isEmpty() || fields.required(NAME).filter(name::equals).isPresent()) {
            return this;
        }
        List<FieldSelector.Term> terms = new ArrayList<>(fields.terms());
        terms.add(new FieldSelector.Term(NAME, true, name));
        return new RequestSelectors(labels, new FieldSelector(terms), type);
    }

    /** Every kind is selected by name and namespace; whether a kind has further fields decides Kubernetes' words. */
    private static void known(String field, ResourceType type) {
        boolean ownFields = !type.selectableFields().isEmpty();
        boolean byNamespace = field.equals(NAMESPACE) && (type.namespaced() || !ownFields);
        if (!field.equals(NAME) && !byNamespace && !type.selectableFields().containsKey(field)) {
            throw ApiException.badRequest(
                    ownFields
                            ? "field label not supported: " + field
                            : "\"" + field
                                    + "\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\"");
        }
    }

    /** A value that every selected object has, by which the store can spare a watcher the changes of other objects. */
    Optional<FieldValue> indexedValue() {
        return Stream.concat(Stream.of(NAME), type == null ? Stream.of(NODE_NAME) : Stream.empty())
                .flatMap(field -> fields.required(field).map(value -> new FieldValue(field, value)).stream())
                .findFirst();
    }

    public boolean everything() {
        return labels.isEverything() && fields.isEverything();
    }

    public boolean matches(StoredObject object) {
        return labels.matches(object.labels())
                && fields.matches(field -> switch (field) {
                    case NAME -> object.key().name();
                    case NAMESPACE -> object.key().namespace();
                    default -> type == null ? object.fields().get(field) : read(field, object);
                });
    }

    /** The same for an object that is not stored, in the shape of {@code kind}. */
    public boolean matches(ObjectNode object, ResourceType kind) {
        JsonNode metadata = object.path("metadata");
        Map<String, String> own = new HashMap<>();
        metadata.path("labels")
                .properties()
                .forEach(label -> own.put(label.getKey(), label.getValue().asString("")));
        return labels.matches(own)
                && fields.matches(field -> switch (field) {
                    case NAME -> metadata.path("name").asString("");
                    case NAMESPACE -> metadata.path("namespace").asString("");
                    default -> kind.selectableFields().get(field).apply(object);
                });
    }

    private String read(String field, StoredObject object) {
        return type.selectableFields().get(field).apply(StoredToServedConverter.tree(type, object.json()));
    }
}
