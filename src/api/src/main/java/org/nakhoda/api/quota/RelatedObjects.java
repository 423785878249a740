package org.nakhoda.api.quota;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;

/** Reads the other objects on which the usage of an object depends. The namespace is empty for cluster-scoped resources. */
public interface RelatedObjects {
    /** For a caller that needs only the names that a measure counts. */
    RelatedObjects NONE = new RelatedObjects() {
        @Override
        public Optional<JsonNode> get(GroupResource resource, String namespace, String name) {
            return Optional.empty();
        }

        @Override
        public List<JsonNode> list(GroupResource resource, String namespace) {
            return List.of();
        }
    };

    Optional<JsonNode> get(GroupResource resource, String namespace, String name);

    List<JsonNode> list(GroupResource resource, String namespace);
}
