package org.nakhoda.apiserver.view;

import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Tree;
import tools.jackson.databind.JsonNode;

/**
 * An object that another names by its kind, as owners and the targets of autoscalers are named.
 *
 * @param uid empty if any object of the name is meant
 */
record Named(String group, String kind, String name, String uid) {

    static Named of(JsonNode reference) {
        String apiVersion = Tree.text(reference, "apiVersion");
        return new Named(
                apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))),
                Tree.text(reference, "kind"),
                Tree.text(reference, "name"),
                Tree.text(reference, "uid"));
    }

    boolean isOf(ResourceType type) {
        return kind.equals(type.kind()) && group.equals(type.group());
    }
}
