package org.nakhoda.api.networking;

import java.util.Locale;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An address that an object of the cluster holds. */
public final class IpAddressKind {
    private IpAddressKind() {}

    public static ResourceType declare() {
        return ResourceType.of("networking.k8s.io", "v1", "IPAddress")
                .plural("ipaddresses")
                .shortNames("ip")
                .clusterScoped()
                .schema(BuiltinSchemas.of("io.k8s.api.networking.v1.IPAddress"))
                .strategy(new IpAddressStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("ParentRef", "The object that it is allocated to", IpAddressKind::parent),
                        ColumnFactories.AGE)
                .build();
    }

    private static String parent(ObjectNode address) {
        JsonNode parent = address.path("spec").path("parentRef");
        if (!parent.isObject()) {
            return ColumnFactories.NONE;
        }
        String group = JsonTreeAccessors.text(parent, "group");
        String resource = JsonTreeAccessors.text(parent, "resource") + (group.isEmpty() ? "" : "." + group);
        return resource.toLowerCase(Locale.ROOT) + "/" + JsonTreeAccessors.text(parent, "namespace") + "/"
                + JsonTreeAccessors.text(parent, "name");
    }
}
