package org.nakhoda.api.masters;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The masters of the cluster: asked, never stored. Deleting one takes it out of the others' agreement. */
public final class MasterKind {
    public static final String GROUP = "nakhoda.org";
    public static final String TRANSFER = "transfer";
    public static final GroupResource RESOURCE = new GroupResource(GROUP, "masters");

    /** From this feature level on, a master trusts the kubelet CA. Releases that report no level have level 0. */
    public static final int LEVEL_KUBELET_CA = 1;

    /** The feature level of this release. A change that older masters cannot follow waits until all masters report its level. */
    public static final int FEATURE_LEVEL = LEVEL_KUBELET_CA;

    private MasterKind() {}

    public static ResourceType declare() {
        return ResourceType.of(GROUP, "v1", "Master")
                .plural(RESOURCE.resource())
                .clusterScoped()
                .verbs("delete", "get", "list")
                .subresources("join", TRANSFER)
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1.Master",
                        "A control-plane process that stores the cluster's state and serves its API, alone"
                                + " or with other masters.",
                        Map.of(
                                "spec", HandWrittenSchema.object("The master's address and ports.", addresses()),
                                "status", HandWrittenSchema.object("The observed state of the master.", status()))))
                .strategy(new ObjectStrategy(Scope.CLUSTER, ObjectStrategy.Shape.PLAIN, NameValidation::subdomain))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("Role", "Leader, Follower, Learner or Alone", o -> status(o, "role")),
                        ColumnFactories.text(
                                "Primary",
                                "Whether its database is the primary",
                                o -> o.path("status").path("primary").asBoolean(false) ? "yes" : "no"),
                        ColumnFactories.text("Epoch", "The leadership epoch that it knows", o -> status(o, "epoch")),
                        ColumnFactories.text(
                                "Lag",
                                "Replication lag of its database, in bytes",
                                o -> ColumnFactories.orNone(status(o, "lagBytes"))),
                        ColumnFactories.text(
                                "Contact", "Time since its last contact with the leader", MasterKind::contact),
                        ColumnFactories.text("Address", "Address of its API server", MasterKind::address),
                        ColumnFactories.wide(
                                "Trouble",
                                "Current problem, if any",
                                o -> ColumnFactories.orNone(status(o, "trouble"))))
                .build();
    }

    static Map<String, Schema> addresses() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("address", HandWrittenSchema.text("An IP address or a host name that every other master reaches."));
        fields.put("apiPort", HandWrittenSchema.integer("The port of the API server."));
        fields.put("peerPort", HandWrittenSchema.integer("The port on which masters talk to each other."));
        fields.put("raftPort", HandWrittenSchema.integer("The port for leader election (Raft)."));
        fields.put("databasePort", HandWrittenSchema.integer("The port of the database."));
        return fields;
    }

    private static Map<String, Schema> status() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("role", HandWrittenSchema.text("Leader, Follower, Learner (it does not vote yet) or Alone."));
        fields.put("primary", HandWrittenSchema.flag("Whether its database is the primary."));
        fields.put("synchronous", HandWrittenSchema.flag("Whether its database is a synchronous standby."));
        fields.put(
                "epoch",
                HandWrittenSchema.integer(
                        "The leadership epoch in which it leads or follows; 0 if it does neither yet."));
        fields.put("lagBytes", HandWrittenSchema.integer("Replication lag of its database, in bytes of WAL."));
        fields.put("lastContactSeconds", HandWrittenSchema.number("Time since its last contact with the leader."));
        fields.put(
                "featureLevel",
                HandWrittenSchema.integer(
                        "Increases with releases that change the protocol between masters; 0 if unknown."));
        fields.put("trouble", HandWrittenSchema.text("The master's current problem, if any."));
        return fields;
    }

    private static String status(ObjectNode master, String field) {
        return JsonTreeAccessors.scalar(master.path("status").path(field));
    }

    private static String contact(ObjectNode master) {
        JsonNode seconds = master.path("status").path("lastContactSeconds");
        return seconds.isNumber() ? String.format(Locale.ROOT, "%.1fs", seconds.asDouble()) : ColumnFactories.NONE;
    }

    private static String address(ObjectNode master) {
        JsonNode spec = master.path("spec");
        return JsonTreeAccessors.text(spec, "address") + ":" + JsonTreeAccessors.scalar(spec.path("apiPort"));
    }
}
