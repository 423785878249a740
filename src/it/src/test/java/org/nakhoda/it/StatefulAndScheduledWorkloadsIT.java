package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Workloads that are more than a number of equal pods: with an order, on each node, at their time. */
class StatefulAndScheduledWorkloadsIT {
    private Kubectl kubectl;
    private String namespace;

    @BeforeEach
    void makeNamespace() {
        TestCluster cluster = TestCluster.shared();
        kubectl = cluster.kubectl();
        namespace = cluster.newNamespace("lasting");
    }

    private String in(String command, Object... arguments) {
        return kubectl.ok("-n " + namespace + " " + command, arguments).strip();
    }

    private String workload(String kind, String name, String more) {
        return """
                apiVersion: apps/v1
                kind: %s
                metadata: {name: %s, namespace: %s}
                spec:
                  selector: {matchLabels: {app: %2$s}}
                  template:
                    metadata: {labels: {app: %2$s}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers: [{name: web, image: %s}]
                %s
                """.formatted(kind, name, namespace, Manifests.IMAGE, more.indent(2));
    }

    @Test
    void a_stateful_set_starts_in_order_and_is_rolled_out_and_back() {
        kubectl.apply(workload("StatefulSet", "db", "replicas: 2\nserviceName: db"));
        in("rollout status statefulset/db --timeout=120s");
        assertThat(in("get pods -l app=db -o name").lines()).containsExactly("pod/db-0", "pod/db-1");
        assertThat(in("exec db-1 -- hostname")).isEqualTo("db-1");

        in("set image statefulset/db web=localhost/nakhoda/demo:2");
        in("rollout status statefulset/db --timeout=120s");
        assertThat(in("get pod db-0 -o jsonpath={.spec.containers[0].image}")).endsWith("demo:2");
        assertThat(in("rollout history statefulset/db")).contains("1", "2");

        in("rollout undo statefulset/db");
        in("rollout status statefulset/db --timeout=120s");
        assertThat(in("get pod db-1 -o jsonpath={.spec.containers[0].image}")).isEqualTo(Manifests.IMAGE);

        in("scale statefulset/db --replicas=1");
        eventually(() -> assertThat(in("get pods -l app=db -o name")).isEqualTo("pod/db-0"));
    }

    @Test
    void a_daemon_set_has_a_pod_on_each_node_and_is_updated() {
        kubectl.apply(workload("DaemonSet", "log", ""));
        in("rollout status daemonset/log --timeout=120s");
        assertThat(in("get pods -l app=log -o jsonpath={.items[*].spec.nodeName}"))
                .isEqualTo(kubectl.ok("get nodes -o jsonpath={.items[*].metadata.name}")
                        .strip());

        in("set image daemonset/log web=localhost/nakhoda/demo:2");
        in("rollout status daemonset/log --timeout=120s");
        in("rollout undo daemonset/log");
        in("rollout status daemonset/log --timeout=120s");
        eventually(() -> assertThat(in("get pods -l app=log -o jsonpath={.items[*].spec.containers[0].image}"))
                .isEqualTo(Manifests.IMAGE));
    }

    @Test
    void a_cron_job_runs_at_its_time_and_keeps_few_of_its_jobs() {
        kubectl.apply("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: tick, namespace: %s}
                spec:
                  schedule: "@every 2s"
                  successfulJobsHistoryLimit: 1
                  jobTemplate:
                    spec:
                      template:
                        spec:
                          restartPolicy: Never
                          terminationGracePeriodSeconds: 1
                          containers: [{name: main, image: %s, command: ["true"]}]
                """.formatted(namespace, Manifests.IMAGE));

        eventually(() -> assertThat(in("get cronjob tick -o jsonpath={.status.lastSuccessfulTime}"))
                .isNotEmpty());
        in("patch cronjob tick -p {\"spec\":{\"suspend\":true}}");
        eventually(() -> assertThat(in("get jobs -o jsonpath={.items[*].status.succeeded}"))
                .isEqualTo("1"));
        assertThat(in("get events")).contains("SuccessfulCreate", "SawCompletedJob");
    }

    @Test
    void a_budget_lets_one_pod_go_and_not_the_next() {
        kubectl.apply(Manifests.webApplication(namespace, "web", 2));
        in("rollout status deployment/web --timeout=120s");
        in("create poddisruptionbudget web --selector=app=web --min-available=2");
        eventually(() -> assertThat(in("get pdb web -o jsonpath={.status.currentHealthy}"))
                .isEqualTo("2"));
        assertThat(in("get pdb web -o jsonpath={.status.disruptionsAllowed}")).isEqualTo("0");

        in("patch pdb web -p {\"spec\":{\"minAvailable\":1}}");

        eventually(() -> assertThat(in("get pdb web -o jsonpath={.status.disruptionsAllowed}"))
                .isEqualTo("1"));
    }

    @Test
    void a_role_that_gathers_others_shows_their_rules() {
        kubectl.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %1$s-part, labels: {part-of: %1$s}}
                rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %1$s-sum}
                aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: %1$s}}]}
                """.formatted(namespace));

        eventually(
                () -> assertThat(kubectl.ok("get clusterrole %s-sum -o jsonpath={.rules[*].resources[*]}", namespace))
                        .isEqualTo("pods"));
        kubectl.ok("delete clusterrole %1$s-part %1$s-sum", namespace);
    }
}
