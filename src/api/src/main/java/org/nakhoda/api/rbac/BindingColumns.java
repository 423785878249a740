package org.nakhoda.api.rbac;

import java.util.StringJoiner;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.node.ObjectNode;

/** The columns of {@code kubectl get rolebindings} and {@code clusterrolebindings}. */
final class BindingColumns {
    private BindingColumns() {}

    static Column[] columns() {
        return new Column[] {
            ColumnFactories.NAME,
            ColumnFactories.text(
                    "Role",
                    "The role that it grants",
                    b -> JsonTreeAccessors.text(b.path("roleRef"), "kind") + "/"
                            + JsonTreeAccessors.text(b.path("roleRef"), "name")),
            ColumnFactories.AGE,
            ColumnFactories.wide("Users", "Users that have the role", b -> subjects(b, "User")),
            ColumnFactories.wide("Groups", "Groups that have the role", b -> subjects(b, "Group")),
            ColumnFactories.wide(
                    "ServiceAccounts", "Service accounts that have the role", b -> subjects(b, "ServiceAccount"))
        };
    }

    private static String subjects(ObjectNode binding, String kind) {
        StringJoiner names = new StringJoiner(", ");
        for (ObjectNode subject : JsonTreeAccessors.objects(binding, "subjects")) {
            if (JsonTreeAccessors.text(subject, "kind").equals(kind)) {
                String namespace = JsonTreeAccessors.text(subject, "namespace");
                String name = JsonTreeAccessors.text(subject, "name");
                names.add(namespace.isEmpty() ? name : namespace + "/" + name);
            }
        }
        return names.toString();
    }
}
