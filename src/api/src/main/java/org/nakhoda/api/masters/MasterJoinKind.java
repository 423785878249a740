package org.nakhoda.api.masters;

import java.util.LinkedHashMap;
import java.util.Map;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;

/** A new master asks to be admitted, and is told all that it has to know: the body of masters/join. */
public final class MasterJoinKind {
    private MasterJoinKind() {}

    public static ResourceType declare() {
        Map<String, Schema> spec = new LinkedHashMap<>(MasterKind.addresses());
        spec.put(
                "version",
                HandWrittenSchema.text(
                        "The master's version. Its major and minor version must match the other masters'."));
        Map<String, Schema> member = new LinkedHashMap<>();
        member.put("name", HandWrittenSchema.text("Its node's name."));
        member.putAll(MasterKind.addresses());
        Map<String, Schema> status = new LinkedHashMap<>();
        status.put("group", HandWrittenSchema.text("The ID of the Raft group."));
        status.put("members", HandWrittenSchema.list("All masters.", HandWrittenSchema.object("One master.", member)));
        status.put("settings", HandWrittenSchema.texts("The settings that are the same on every master."));
        status.put("files", HandWrittenSchema.texts("Contents of files in the data directory, by path. Confidential."));
        return ResourceType.of(MasterKind.GROUP, "v1", "MasterJoin")
                .plural("masterjoins")
                .clusterScoped()
                .subresourceOnly()
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1.MasterJoin",
                        "A new master's request to join the cluster, and the configuration that it receives.",
                        Map.of(
                                "spec", HandWrittenSchema.object("The new master.", spec),
                                "status", HandWrittenSchema.object("The configuration for the new master.", status))))
                .build();
    }
}
