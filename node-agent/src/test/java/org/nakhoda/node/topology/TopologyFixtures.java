package org.nakhoda.node.topology;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.client.connect.ClientSerialization;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.spec.PodSpecs;

/** Made-up machines, and pods for them. */
public final class TopologyFixtures {
    public static final long GIB = 1L << 30;

    /**
     * Two sockets, each a NUMA node with 4 GiB and two caches of two cores with two threads:
     *
     * <pre>
     * node 0: (0,8) (1,9) | (2,10) (3,11)      node 1: (4,12) (5,13) | (6,14) (7,15)
     * </pre>
     */
    public static final NumaTopology TWO_SOCKETS = new NumaTopology(
            IntStream.range(0, 16)
                    .mapToObj(id -> new NumaTopology.Cpu(id, id % 8, id % 8 / 2 * 2, id % 8 / 4, id % 8 / 4 * 4))
                    .toList(),
            new TreeMap<>(Map.of(0, 4 * GIB, 1, 4 * GIB)));

    private TopologyFixtures() {}

    public static Pod pod(String yaml) {
        return ClientSerialization.lean().unmarshal(Yaml.parse(yaml).toString(), Pod.class);
    }

    /** @param containers each as its requests and limits; with {@code init } or {@code sidecar } before them if it is one. They are named c0, c1, ... */
    public static Pod pod(String uid, String... containers) {
        List<String> first = new ArrayList<>();
        List<String> main = new ArrayList<>();
        for (int i = 0; i < containers.length; i++) {
            String amounts = containers[i].replaceFirst("^(init|sidecar) ", "");
            (amounts.equals(containers[i]) ? main : first)
                    .add("{name: c%d, %s resources: {requests: {%s}, limits: {%3$s}}}"
                            .formatted(
                                    i, containers[i].startsWith("sidecar") ? "restartPolicy: Always," : "", amounts));
        }
        return pod("{metadata: {uid: %s}, spec: {initContainers: %s, containers: %s}}".formatted(uid, first, main));
    }

    public static ContainerConfig.Builder equipped(NodeResourceManager equipment, Pod pod, String container)
            throws ResourceAllocationException {
        ContainerConfig.Builder config = ContainerConfig.newBuilder();
        config.getLinuxBuilder().getResourcesBuilder().setCpuQuota(1000);
        equipment.equip(pod, PodSpecs.container(pod, container).orElseThrow(), config);
        return config;
    }
}
