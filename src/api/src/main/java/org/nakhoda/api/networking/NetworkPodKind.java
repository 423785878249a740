package org.nakhoda.api.networking;

import java.util.Map;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.schema.HandWrittenSchema;
import org.nakhoda.api.schema.Schema;

/**
 * What the network has to know of a pod, and nothing else of it. Its fields stand where a Pod has them, so that whoever can
 * read a Pod can read this. It is made of the stored pods, and comes, changes and goes with them.
 */
public final class NetworkPodKind {
    public static final String GROUP = MasterKind.GROUP;
    public static final String VERSION = "v1";
    public static final String KIND = "NetworkPod";
    public static final String PLURAL = "networkpods";

    private NetworkPodKind() {}

    public static ResourceType declare() {
        return ResourceType.of(GROUP, VERSION, KIND)
                .plural(PLURAL)
                .verbs("get", "list", "watch")
                .conversion(new NetworkPodConversion())
                .schema(HandWrittenSchema.kind(
                        "org.nakhoda.v1.NetworkPod",
                        "The networking view of a pod: its labels, node, addresses and named ports.",
                        Map.of(
                                "spec", HandWrittenSchema.object("As in the pod.", spec()),
                                "status", HandWrittenSchema.object("As in the pod.", status()))))
                .strategy(new ObjectStrategy(ObjectStrategy.Shape.PLAIN))
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text(
                                "Phase",
                                "Phase of the pod",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "status", "phase"))),
                        ColumnFactories.text(
                                "IP",
                                "Addresses of the pod",
                                o -> ColumnFactories.orNone(
                                        ColumnFactories.each(o.path("status").path("podIPs"), "ip"))),
                        ColumnFactories.text(
                                "Node",
                                "Node that runs the pod",
                                o -> ColumnFactories.orNone(JsonTreeAccessors.text(o, "spec", "nodeName"))))
                .selectable("spec.nodeName", o -> JsonTreeAccessors.text(o, "spec", "nodeName"))
                .build();
    }

    private static Map<String, Schema> spec() {
        Schema port = HandWrittenSchema.object(
                "A named port.",
                Map.of(
                        "name", HandWrittenSchema.text("The name by which policies and services refer to the port."),
                        "protocol", HandWrittenSchema.text("TCP, UDP or SCTP."),
                        "containerPort", HandWrittenSchema.integer("Its number.")));
        Schema container = HandWrittenSchema.object(
                "A container.", Map.of("ports", HandWrittenSchema.list("The named ports.", port)));
        return Map.of(
                "nodeName", HandWrittenSchema.text("The node that runs the pod."),
                "hostNetwork", HandWrittenSchema.flag("Whether the pod uses the node's network."),
                "containers",
                        HandWrittenSchema.list("The containers with named ports, including sidecars.", container));
    }

    private static Map<String, Schema> status() {
        Schema address = HandWrittenSchema.object(
                "An address.", Map.of("ip", HandWrittenSchema.text("An IPv4 or IPv6 address.")));
        return Map.of(
                "phase", HandWrittenSchema.text("Pending, Running, Succeeded, Failed or Unknown."),
                "podIPs", HandWrittenSchema.list("Its addresses.", address));
    }
}
