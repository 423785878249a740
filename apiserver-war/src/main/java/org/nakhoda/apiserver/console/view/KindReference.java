package org.nakhoda.apiserver.console.view;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import tools.jackson.databind.JsonNode;

/**
 * An object that another names by its kind, as owners and the targets of autoscalers are named.
 *
 * @param uid empty if any object of the name is meant
 */
record KindReference(String group, String kind, String name, String uid) {

    static KindReference of(JsonNode reference) {
        String apiVersion = JsonTreeAccessors.text(reference, "apiVersion");
        return new KindReference(
                apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))),
                JsonTreeAccessors.text(reference, "kind"),
                JsonTreeAccessors.text(reference, "name"),
                JsonTreeAccessors.text(reference, "uid"));
    }

    boolean isOf(ResourceType type) {
        return kind.equals(type.kind()) && group.equals(type.group());
    }
}
