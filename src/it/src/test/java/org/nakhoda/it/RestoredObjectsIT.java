package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell.Result;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Objects come back as a backup tool creates them: without uids and owners, with the status of the backup, in either order. */
@Tag("long")
class RestoredObjectsIT {
    /** As in Kubernetes, a quota status that somebody has overwritten is corrected by the recount every five minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(7);

    /** Dependents first, as Velero does it. */
    private static final String KINDS = "pods,controllerrevisions,replicasets,endpoints,endpointslices,services,"
            + "daemonsets,deployments,jobs,poddisruptionbudgets,resourcequotas,statefulsets";

    private static final String TEMPLATE = """
        template: {metadata: {labels: {app: %s}}, spec: {restartPolicy: %s, terminationGracePeriodSeconds: 1,
            containers: [{name: c, image: 'localhost/nakhoda/demo:1', command: [sleep, '3600']}]}}\
        """;

    private static final String WORKLOADS = """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, %s}}
        ---
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, %s}}
        ---
        {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, %s}}
        ---
        {apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {%s}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
        ---
        {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
        ---
        {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods}, spec: {hard: {pods: 50}}}
        """.formatted(
                    TEMPLATE.formatted("web", "Always"),
                    TEMPLATE.formatted("db", "Always"),
                    TEMPLATE.formatted("agent", "Always"),
                    TEMPLATE.formatted("report", "Never"));

    private final TestCluster cluster = TestCluster.shared();
    private final Kubectl kubectl = cluster.kubectl();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void controllers_take_over_what_is_restored(boolean ownersFirst) {
        String original = cluster.newNamespace("original");
        kubectl.withInput("---\n" + WORKLOADS, "apply", "-n", original, "-f", "-")
                .orFail();
        within(TIMEOUT, () -> isSettled(original));
        List<JsonNode> backup = new ArrayList<>(list(original, KINDS));
        if (ownersFirst) {
            Collections.reverse(backup);
        }

        String restored = cluster.newNamespace("restored");
        backup.forEach(object -> restore((ObjectNode) object, restored));

        within(TIMEOUT, () -> isSettled(restored));
        // The Job's former pod has no owner, so its finalizer has to be removed for it.
        kubectl.ok("delete namespace %s %s --wait=false", original, restored);
        within(TIMEOUT, () -> assertThat(
                        kubectl.ok("get namespace %s %s --ignore-not-found -o name", original, restored))
                .isEqualTo(""));
    }

    private void restore(ObjectNode object, String namespace) {
        object.withObject("/metadata")
                .put("namespace", namespace)
                .remove(List.of("uid", "resourceVersion", "ownerReferences", "managedFields"));
        String kind = object.path("kind").asString();
        if (kind.equals("Service")) {
            object.withObject("/spec").remove(List.of("clusterIP", "clusterIPs"));
        } else if (kind.equals("Job")) {
            object.withObject("/spec").remove("selector");
            object.withObject("/spec/template/metadata/labels")
                    .remove(List.of("controller-uid", "batch.kubernetes.io/controller-uid"));
        }
        Result created = kubectl.withInput(object.toString(), "create", "-f", "-");
        if (created.exit() != 0) {
            assertThat(created.err()).as("a controller was faster").contains("already exists");
        } else if (object.has("status") && !kind.equals("Pod") && !kind.equals("Job")) {
            String status = Json.object().set("status", object.get("status")).toString();
            String name = object.at("/metadata/name").asString();
            kubectl.run("patch", kind, name, "-n", namespace, "--subresource=status", "--type=merge", "-p", status)
                    .orFail();
        }
    }

    private boolean isSettled(String namespace) {
        List<JsonNode> pods = list(namespace, "pods");
        assertThat(pods).extracting(pod -> pod.at("/status/phase").asString()).containsOnly("Running");
        assertThat(owners(pods))
                .containsExactlyInAnyOrder("ReplicaSet", "ReplicaSet", "StatefulSet", "DaemonSet", "Job");
        assertThat(owners(list(namespace, "replicasets,controllerrevisions")))
                .containsExactlyInAnyOrder("Deployment", "StatefulSet", "DaemonSet");

        List<String> addresses = words(namespace, "pods -l app=web", ".items[*].status.podIP");
        assertThat(addresses).hasSize(2);
        assertThat(words(namespace, "endpointslices", ".items[*].endpoints[*].addresses[*]"))
                .containsExactlyInAnyOrderElementsOf(addresses);
        assertThat(words(namespace, "endpoints", ".items[*].subsets[*].addresses[*].ip"))
                .containsExactlyInAnyOrderElementsOf(addresses);

        assertThat(words(namespace, "deployment/web statefulset/db", ".items[*].status.readyReplicas"))
                .containsExactly("2", "1");
        assertThat(words(namespace, "poddisruptionbudget/web", ".status.disruptionsAllowed"))
                .containsExactly("1");
        assertThat(words(namespace, "resourcequota/pods", ".status.used.pods"))
                .containsExactly(Integer.toString(pods.size()));
        return true;
    }

    private static List<String> owners(List<JsonNode> objects) {
        return objects.stream()
                .flatMap(object -> object.at("/metadata/ownerReferences").valueStream())
                .map(owner -> owner.path("kind").asString())
                .toList();
    }

    private List<JsonNode> list(String namespace, String kinds) {
        return Json.parse(kubectl.ok("get %s -n %s -o json", kinds, namespace))
                .path("items")
                .valueStream()
                .toList();
    }

    private List<String> words(String namespace, String what, String path) {
        return List.of(kubectl.ok("get " + what + " -n %s -o jsonpath={%s}", namespace, path)
                .strip()
                .split(" "));
    }
}
