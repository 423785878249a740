package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.nakhoda.client.connect.HttpsControlPlane;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.it.cluster.ControlPlaneCluster;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.scheduler.run.LeaderElectedScheduler;

/** A scheduler elsewhere, with a name of its own, and two nodes without agents: what kubectl and the launcher show of its work. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchedulerIT {
    private static final String NAMESPACE = "scheduled";
    private static final String TERM =
            "affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: %s}}}]}}";

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ControlPlaneCluster cluster = ControlPlaneCluster.quiet();
    private final Kubectl kubectl =
            cluster.kubectl(Kubectl.binaries().get(Kubectl.binaries().size() - 1));
    private HttpsControlPlane controlPlane;
    private LeaderElectedScheduler scheduler;

    @BeforeAll
    void start() {
        kubectl.apply("""
                {apiVersion: v1, kind: Namespace, metadata: {name: scheduled}}
                ---
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: scheduled}}
                ---
                {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: scheduled}, value: 1000}
                """);
        for (String node : List.of("east", "west")) {
            kubectl.apply("""
                    apiVersion: v1
                    kind: Node
                    metadata: {name: %1$s, labels: {story: scheduled, zone: %1$s, topology.kubernetes.io/zone: %1$s}}
                    status: {allocatable: {cpu: 2, memory: 4Gi, pods: 110}}
                    """.formatted(node));
        }
        kubectl.ok("taint nodes east west node.kubernetes.io/not-ready-");
        controlPlane = cluster.controlPlane("scheduler", "kube-scheduler");
        scheduler = new LeaderElectedScheduler(
                SchedulerConfiguration.parse("""
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                profiles: [{schedulerName: story}]
                """), controlPlane, executor, Clock.systemUTC());
        scheduler.start();
    }

    @AfterEach
    void clear() {
        kubectl.ok("-n %s delete pods --all --force", NAMESPACE);
    }

    @AfterAll
    void stop() {
        scheduler.stop();
        controlPlane.close();
        executor.shutdownNow();
        kubectl.ok("delete nodes/east nodes/west priorityclass/scheduled");
    }

    private static String pod(String name, String cpu, String spec) {
        return """
                apiVersion: v1
                kind: Pod
                metadata:
                  {name: %1$s, namespace: scheduled, labels: {app: %1$s}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: r, controller: true}]}
                spec: {schedulerName: story, nodeSelector: {story: scheduled}, containers: [{name: c, image: i, resources: {requests: {cpu: %2$s}}}], %3$s}
                ---
                """.formatted(name, cpu, spec);
    }

    private void await(String object, String path, String... parts) {
        eventually(() -> {
            assertThat(kubectl.ok("-n %s get %s -o jsonpath={%s}", NAMESPACE, object, path))
                    .contains(parts);
        });
    }

    private String nakhoda(String words) {
        return cluster.nakhoda(List.of((words + " -n " + NAMESPACE).split(" "))).orFail();
    }

    @Test
    void each_rule_tells_its_refusal_in_the_pods_condition() {
        kubectl.apply("""
                {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: east}, spec: {drivers: [{name: scheduled, nodeID: e, allocatable: {count: 0}}]}}
                ---
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: scheduled, labels: {topology.kubernetes.io/zone: east}}
                spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: scheduled, volumeHandle: v}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: scheduled, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
                spec: {volumeName: scheduled, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                """
                + pod("db", "0", "nodeName: east")
                + pod("shy", "0", "nodeName: west, " + TERM.formatted("podAntiAffinity", "web"))
                + pod("web", "0", TERM.formatted("podAntiAffinity", "db"))
                + pod("lonely", "0", TERM.formatted("podAffinity", "friend"))
                + pod(
                        "racked",
                        "0",
                        "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]")
                + pod("stored", "0", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]")
                + pod("claimless", "0", "volumes: [{name: v, persistentVolumeClaim: {claimName: none}}]"));

        String message = ".status.conditions[0].message";
        await(
                "pod/web",
                message,
                "1 node(s) didn't match pod anti-affinity rules",
                "1 node(s) didn't satisfy existing pods anti-affinity rules");
        await("pod/lonely", message, "2 node(s) didn't match pod affinity rules");
        await("pod/racked", message, "2 node(s) didn't match pod topology spread constraints (missing required label)");
        await("pod/stored", message, "1 node(s) exceed max volume count", "1 node(s) had no available volume zone");
        await("pod/claimless", message, "nodes are available: persistentvolumeclaim \"none\" not found.");

        kubectl.apply(pod("friend", "0", "nodeName: west"));
        kubectl.ok("delete csinode east");
        await("pod/lonely", ".spec.nodeName", "west");
        await("pod/stored", ".spec.nodeName", "east");
    }

    @Test
    void so_does_each_rule_that_looks_at_one_node_alone() {
        String port =
                "initContainers: [{name: i, image: i, restartPolicy: Always, ports: [{containerPort: 80, hostPort: 80}]}]";
        String disk = "volumes: [{name: d, iscsi: {iqn: 'iqn.2026-01.example:d', targetPortal: p, lun: 0}}]";
        kubectl.apply(
                """
                {apiVersion: v1, kind: Node, metadata: {name: closed}, spec: {unschedulable: true}}
                ---
                {apiVersion: v1, kind: Node, metadata: {name: unready}}
                ---
                """
                        + pod("listens", "0", "nodeName: east, " + port)
                        + pod("writes", "0", "nodeName: west, " + disk)
                        + pod("both", "0", port + ", " + disk)
                        + pod(
                                "choosy",
                                "0",
                                "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: gpu, operator: Exists}]}]}}}")
                        + pod(
                                "modern",
                                "0",
                                "initContainers: [{name: i, image: i, restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [1]}}]}]"));

        try {
            await(
                    "pod/both",
                    ".status.conditions[0].message",
                    "1 node(s) were unschedulable",
                    "node(s) had untolerated taint(s)",
                    "1 node(s) didn't have free ports for the requested pod ports",
                    "1 node(s) had no available disk");
            await("pod/choosy", ".status.conditions[0].message", "node(s) didn't match Pod's node affinity/selector");
            await("pod/modern", ".status.conditions[0].message", "2 node(s) didn't match Pod's required features");
        } finally {
            kubectl.ok("delete nodes closed unready");
        }
    }

    @Test
    void an_important_pod_is_nominated_its_victim_is_told_and_why_says_both() {
        kubectl.apply(pod("small", "1", "nodeName: east")
                + pod("peer", "2", "nodeName: west, priorityClassName: scheduled")
                + pod("plain", "1200m", ""));
        await("pod/plain", ".status.conditions[0].reason", "Unschedulable");
        eventually(() -> {
            assertThat(nakhoda("why plain"))
                    .contains(
                            "2 nodes have insufficient resources; the closest match is east: it lacks 200m cpu",
                            "Scheduling is retried when a node is added or updated, or a pod terminates");
        });

        kubectl.apply(pod("urgent", "2", "priorityClassName: scheduled"));

        await("pod/urgent", ".status.nominatedNodeName", "east");
        await(
                "pod/small",
                ".metadata.deletionGracePeriodSeconds}{.status.conditions",
                "30",
                "DisruptionTarget",
                "PreemptionByScheduler");
        await("events", "..message", "Preempted by pod ", " on node east");
        assertThat(nakhoda("why urgent")).contains("It is nominated for east", "scheduled/small");

        kubectl.ok("-n %s delete pod small --force", NAMESPACE);
        await("pod/urgent", ".spec.nodeName}{.status.conditions[0].status", "eastTrue");
    }

    @Test
    void a_claim_gets_the_device_that_its_expression_selects() {
        kubectl.apply("""
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: scheduled}
                spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: gpu, namespace: scheduled}
                spec: {devices: {requests: [{name: one, exactly: {deviceClassName: scheduled, selectors: [{cel: {expression: "device.attributes['gpu.example.com'].cores > 8"}}]}}]}}
                ---
                """ + pod("trainer", "0", "resourceClaims: [{name: gpu, resourceClaimName: gpu}]"));
        await("pod/trainer", ".status.conditions[0].message", "2 cannot allocate all claims");

        kubectl.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: scheduled}
                spec:
                  driver: gpu.example.com
                  nodeName: west
                  pool: {name: west, generation: 1, resourceSliceCount: 1}
                  devices: [{name: small, attributes: {cores: {int: 4}}}, {name: large, attributes: {cores: {int: 16}}}]
                """);

        await("pod/trainer", ".spec.nodeName", "west");
        await(
                "resourceclaim/gpu",
                ".metadata.finalizers}{.status",
                "delete-protection",
                "\"device\":\"large\"",
                "\"name\":\"trainer\"");
    }

    @Test
    void an_extended_resource_gets_a_share_of_a_device_once_its_driver_has_attached_it() {
        kubectl.apply("""
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: links}
                spec: {extendedResourceName: example.com/link, selectors: [{cel: {expression: "device.driver == 'link.example.com'"}}]}
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: links}
                spec:
                  driver: link.example.com
                  nodeName: east
                  pool: {name: east, generation: 1, resourceSliceCount: 1}
                  devices:
                  - name: far
                    allowMultipleAllocations: true
                    capacity: {bandwidth: {value: 10G, requestPolicy: {default: 4G, validValues: [4G]}}}
                    bindingConditions: [Attached]
                    bindingFailureConditions: [Broken]
                ---
                """ + pod("linked", "0, example.com/link: 1}, limits: {example.com/link: 1", ""));
        await("pod/linked", ".status.nominatedNodeName", "east");
        String claim = kubectl.ok(
                "-n %s get pod/linked -o jsonpath={.status.extendedResourceClaimStatus.resourceClaimName}", NAMESPACE);
        await("resourceclaim/" + claim, ".status.allocation", "\"consumedCapacity\":{\"bandwidth\":\"4G\"}");
        String share = kubectl.ok("-n %s get resourceclaim/%s -o jsonpath={..shareID}", NAMESPACE, claim);
        assertThat(kubectl.ok("-n %s get pod/linked -o jsonpath={.spec.nodeName}", NAMESPACE))
                .isEmpty();

        kubectl.ok(
                "-n %s patch resourceclaim/%s --subresource=status --type=merge -p %s",
                NAMESPACE, claim, """
                {"status":{"devices":[{"driver":"link.example.com","pool":"east","device":"far","shareID":"%s","conditions":[\
                {"type":"Attached","status":"True","reason":"Told","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}]}}""".formatted(share));

        await("pod/linked", ".spec.nodeName", "east");
    }

    @Test
    void what_if_tells_of_a_cluster_that_is_not_and_why_of_the_scores() {
        kubectl.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: scheduled}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {schedulerName: story, nodeSelector: {story: scheduled}, containers: [{name: c, image: i, resources: {limits: {cpu: 1}}}]}
                ---
                """ + pod("db", "1", ""));
        await("pod/db", ".spec.nodeName", "east");

        assertThat(nakhoda("what-if scale deploy/web 5"))
                .contains("3 pods would start, 2 would wait.", "2 Insufficient cpu");
        assertThat(nakhoda("what-if drain east")).contains("1 pod would move.", "scheduled/db from east to west");
        assertThat(cluster.nakhoda(List.of("what-if", "remove-zone", "north")).err())
                .contains("no node has the label");
        assertThat(nakhoda("why db"))
                .contains("scheduled/db was scheduled to east", "the best of 2", "NodeResourcesFit");
        assertThat(kubectl.ok("-n %s get pods,whatifs -o name", NAMESPACE).lines())
                .containsExactly("pod/db");
        kubectl.ok("-n %s delete deployment web", NAMESPACE);
    }
}
