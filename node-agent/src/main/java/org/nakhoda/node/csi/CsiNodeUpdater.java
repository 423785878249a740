package org.nakhoda.node.csi;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSINodeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriver;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriverBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeNodeResources;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.nakhoda.api.json.Json;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.node.csi.grpc.NodeGetInfoResponse;
import tools.jackson.databind.node.ObjectNode;

/**
 * Publishes this node's CSI drivers: its CSINode, and on the Node their topology labels and the annotation with their IDs. Labels stay when
 * a driver goes, for volumes' affinities name them.
 */
final class CsiNodeUpdater {
    private static final String NODE_IDS = "csi.volume.kubernetes.io/nodeid";
    private static final String ATTACHED_BY_MASTERS = "volumes.kubernetes.io/controller-managed-attach-detach";

    private final Object lock = new Object();
    private final KubernetesClient client;
    private final String name;

    @GuardedBy("lock")
    private final Map<String, NodeGetInfoResponse> drivers = new TreeMap<>();

    /** The uid of the Node for which all is written and nothing else is listed; empty if there is something to do. */
    @GuardedBy("lock")
    private String settledFor = "";

    CsiNodeUpdater(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** @throws IOException if the node is labelled otherwise than the driver says */
    void add(String driver, NodeGetInfoResponse info) throws IOException {
        synchronized (lock) {
            Node node = client.nodes().withName(name).require();
            for (Map.Entry<String, String> segment : topology(info).entrySet()) {
                String label = orEmpty(node.getMetadata().getLabels()).get(segment.getKey());
                if (label != null && !label.equals(segment.getValue())) {
                    throw new IOException("its topology has " + segment + ", but the node's label is " + label
                            + "; remove the label if the driver is right");
                }
            }
            Map<String, NodeGetInfoResponse> with = new TreeMap<>(drivers);
            with.put(driver, info);
            // a write that ends half-way is made good later
            settledFor = "";
            write(node, with, with.keySet()::contains);
            drivers.put(driver, info);
        }
    }

    void remove(String driver) {
        synchronized (lock) {
            drivers.remove(driver);
            settledFor = "";
            write(client.nodes().withName(name).require(), drivers, driver::equals);
        }
    }

    /** If it cannot be written now, the next {@link #settle} does that. */
    void setLimit(String driver, long volumes) {
        synchronized (lock) {
            NodeGetInfoResponse info = drivers.get(driver);
            if (info != null && info.getMaxVolumesPerNode() != volumes) {
                drivers.put(
                        driver, info.toBuilder().setMaxVolumesPerNode(volumes).build());
                settledFor = "";
                write(client.nodes().withName(name).require(), drivers, driver::equals);
            }
        }
    }

    /**
     * Makes good what has failed, what was lost with a deleted Node, and takes out drivers that left while the agent was away. Not
     * to be called before the drivers have had time to register.
     */
    void settle(Node node) {
        synchronized (lock) {
            if (!settledFor.equals(node.getMetadata().getUid())) {
                write(client.nodes().withName(name).require(), drivers, any -> true);
                settledFor = node.getMetadata().getUid();
            }
        }
    }

    /** @param replaced which of the entries that are there give way */
    private void write(Node node, Map<String, NodeGetInfoResponse> wanted, Predicate<String> replaced) {
        CSINode listed = client.resources(CSINode.class).withName(name).get();
        List<CSINodeDriver> before =
                listed == null ? List.of() : orEmpty(listed.getSpec().getDrivers());
        Map<String, CSINodeDriver> after = new TreeMap<>();
        before.stream().filter(old -> !replaced.test(old.getName())).forEach(old -> after.put(old.getName(), old));
        wanted.forEach((driver, info) -> after.put(driver, entry(driver, info)));
        // first the labels: provisioners look up those that the CSINode names
        describe(node, wanted.values(), after.values());
        List<CSINodeDriver> lasting = before.stream()
                .filter(old -> !after.containsKey(old.getName()) || isSameButForLimit(old, after.get(old.getName())))
                .toList();
        if (lasting.size() < before.size()) {
            // an entry cannot be changed, only taken out and put in
            listed = store(listed, node, lasting);
        }
        store(listed, node, List.copyOf(after.values()));
    }

    private CSINode store(CSINode listed, Node node, List<CSINodeDriver> entries) {
        CSINode wanted = (listed == null ? new CSINodeBuilder() : new CSINodeBuilder(listed))
                .editOrNewMetadata()
                .withName(name)
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion("v1")
                        .withKind("Node")
                        .withName(name)
                        .withUid(node.getMetadata().getUid())
                        .build())
                .endMetadata()
                .withNewSpec()
                .withDrivers(entries)
                .endSpec()
                .build();
        if (listed == null) {
            return client.resource(wanted).create();
        }
        return wanted.equals(listed) ? listed : client.resource(wanted).update();
    }

    private void describe(Node node, Collection<NodeGetInfoResponse> infos, Collection<CSINodeDriver> entries) {
        if (entries.isEmpty() && !orEmpty(node.getMetadata().getAnnotations()).containsKey(NODE_IDS)) {
            return;
        }
        ObjectNode ids = Json.object();
        entries.forEach(entry -> ids.put(entry.getName(), entry.getNodeID()));
        MergePatch.of(node)
                .metadata(metadata -> {
                    ObjectNode labels = metadata.putObject("labels");
                    infos.forEach(info -> topology(info).forEach(labels::put));
                    metadata.putObject("annotations")
                            .put(ATTACHED_BY_MASTERS, "true")
                            .put(NODE_IDS, ids.isEmpty() ? null : ids.toString());
                })
                .send(client);
    }

    private static CSINodeDriver entry(String driver, NodeGetInfoResponse info) {
        long limit = Math.min(Integer.MAX_VALUE, info.getMaxVolumesPerNode());
        return new CSINodeDriverBuilder()
                .withName(driver)
                .withNodeID(info.getNodeId())
                .withTopologyKeys(List.copyOf(topology(info).keySet()))
                .withAllocatable(limit > 0 ? new VolumeNodeResources((int) limit) : null)
                .build();
    }

    private static boolean isSameButForLimit(CSINodeDriver one, CSINodeDriver other) {
        return one.getNodeID().equals(other.getNodeID())
                && orEmpty(one.getTopologyKeys()).equals(orEmpty(other.getTopologyKeys()));
    }

    private static Map<String, String> topology(NodeGetInfoResponse info) {
        return new TreeMap<>(info.getAccessibleTopology().getSegmentsMap());
    }

    private static Map<String, String> orEmpty(Map<String, String> map) {
        return map == null ? Map.of() : map;
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return list == null ? List.of() : list;
    }
}
