package org.nakhoda.bench.cluster;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.meta.Timestamps;

/** The JSON that one simulated node writes. Its address is in 198.18.0.0/15, which RFC 2544 reserves for benchmarks. */
record NodeManifests(int index) {
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** A pod as its node needs to know it. */
    record PodRef(String namespace, String name, String uid, String address) {
        String path() {
            return "/api/v1/namespaces/" + namespace + "/pods/" + name;
        }
    }

    String name() {
        return "bench-node-" + index;
    }

    private String address() {
        return "198." + (18 + index / 65_536) + "." + (index / 256 % 256) + "." + index % 256;
    }

    /** @param number counts the pods of this node */
    String podAddress(int number) {
        return "10." + (128 + index / 256) + "." + index % 256 + "." + (2 + number % 250);
    }

    /** Kubernetes lets a kubelet watch less than the node agent needs as service proxy, DNS server and policy enforcer. */
    static String clusterRole() {
        return """
                {"metadata":{"name":"%1$s-nodes","labels":{"%1$s":"true"}},"rules":[{"verbs":["list","watch"],
                "apiGroups":["","discovery.k8s.io","networking.k8s.io"],"resources":["nodes","namespaces","endpointslices","networkpolicies"]}]}""".formatted(LoadWorkload.LABEL);
    }

    static String clusterRoleBinding() {
        return """
                {"metadata":{"name":"%1$s-nodes","labels":{"%1$s":"true"}},"roleRef":{"kind":"ClusterRole","name":"%1$s-nodes"},
                "subjects":[{"kind":"Group","name":"system:nodes"}]}""".formatted(LoadWorkload.LABEL);
    }

    String node() {
        return """
                {"apiVersion":"v1","kind":"Node","metadata":{"name":"%1$s","labels":{"%2$s":"true","kubernetes.io/hostname":"%1$s",
                "kubernetes.io/os":"linux","kubernetes.io/arch":"amd64"}},"status":{"capacity":%3$s,"allocatable":%3$s,
                "addresses":[{"type":"InternalIP","address":"%4$s"}],"daemonEndpoints":{"kubeletEndpoint":{"Port":10250}},
                "nodeInfo":{"architecture":"amd64","operatingSystem":"linux","kubeletVersion":"v1.37.0+nakhoda"},"conditions":[%5$s]}}""".formatted(
                        name(),
                        LoadWorkload.LABEL,
                        "{\"cpu\":\"4\",\"memory\":\"16Gi\",\"ephemeral-storage\":\"100Gi\",\"pods\":\"110\"}",
                        address(),
                        nodeConditions());
    }

    String nodeStatusPatch() {
        return "{\"status\":{\"conditions\":[" + nodeConditions() + "]}}";
    }

    private static String nodeConditions() {
        return Stream.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")
                .map(type -> "{\"type\":\"%s\",\"status\":\"%s\",\"reason\":\"Simulated\",\"lastHeartbeatTime\":\"%s\"}"
                        .formatted(type, type.equals("Ready") ? "True" : "False", now()))
                .collect(Collectors.joining(","));
    }

    /** @param resourceVersion empty for a new Lease */
    String lease(String nodeUid, String resourceVersion) {
        return """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"%1$s","resourceVersion":"%2$s",
                "ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"%1$s","uid":"%3$s"}]},
                "spec":{"holderIdentity":"%1$s","leaseDurationSeconds":40,"renewTime":"%4$s"}}""".formatted(name(), resourceVersion, nodeUid, MICRO_TIME.format(Instant.now()));
    }

    String creating(PodRef pod) {
        return podStatus(pod, "Pending", "", "{\"waiting\":{\"reason\":\"ContainerCreating\"}}");
    }

    String running(PodRef pod) {
        return podStatus(
                pod,
                "Running",
                "\"podIP\":\"%1$s\",\"podIPs\":[{\"ip\":\"%1$s\"}],".formatted(pod.address()),
                "{\"running\":{\"startedAt\":\"" + now() + "\"}}");
    }

    String terminated(PodRef pod) {
        return podStatus(
                pod,
                "Succeeded",
                "",
                "{\"terminated\":{\"exitCode\":0,\"reason\":\"Completed\",\"finishedAt\":\"" + now() + "\"}}");
    }

    private String podStatus(PodRef pod, String phase, String addresses, String state) {
        boolean ready = phase.equals("Running");
        String conditions = Stream.of("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady")
                .map(type -> "{\"type\":\"%s\",\"status\":\"%s\",\"lastTransitionTime\":\"%s\"}"
                        .formatted(type, ready || type.equals("Initialized") ? "True" : "False", now()))
                .collect(Collectors.joining(","));
        return """
                {"metadata":{"uid":"%1$s"},"status":{"phase":"%2$s",%3$s"hostIP":"%4$s","hostIPs":[{"ip":"%4$s"}],"conditions":[%5$s],
                "containerStatuses":[{"name":"main","image":"%6$s","imageID":"%6$s","containerID":"simulated://%1$s","restartCount":0,
                "ready":%7$b,"started":%7$b,"state":%8$s}]}}""".formatted(pod.uid(), phase, addresses, address(), conditions, LoadWorkload.IMAGE, ready, state);
    }

    String event(PodRef pod, String reason) {
        return """
                {"apiVersion":"v1","kind":"Event","metadata":{"name":"%1$s.%2$x"},"type":"Normal","reason":"%3$s","message":"%3$s container main",
                "involvedObject":{"apiVersion":"v1","kind":"Pod","namespace":"%4$s","name":"%1$s","uid":"%5$s","fieldPath":"spec.containers{main}"},
                "count":1,"firstTimestamp":"%6$s","lastTimestamp":"%6$s","source":{"component":"kubelet","host":"%7$s"}}""".formatted(pod.name(), System.nanoTime(), reason, pod.namespace(), pod.uid(), now(), name());
    }

    static String tokenRequest(PodRef pod) {
        return """
                {"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{"expirationSeconds":3607,
                "boundObjectRef":{"apiVersion":"v1","kind":"Pod","name":"%s","uid":"%s"}}}""".formatted(pod.name(), pod.uid());
    }

    static String finalDeletion(PodRef pod) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"DeleteOptions\",\"gracePeriodSeconds\":0,\"preconditions\":{\"uid\":\""
                + pod.uid() + "\"}}";
    }

    private static String now() {
        return Timestamps.time(Instant.now());
    }
}
