package org.nakhoda.it.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell.Result;

/** Pods and services across machines, and what is left of them when machines go. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MachinesIT {
    private static final int NODE_PORT = 30080;

    /** A pod that answers with its node's name and has the machine's own curl. {@code extra} is YAML of its spec. */
    private static final String PODS = """
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 10
                  %2$s
                  volumes:
                  - {name: usr, hostPath: {path: /usr}}
                  - {name: lib, hostPath: {path: /lib}}
                  - {name: lib64, hostPath: {path: /lib64}}
                  containers:
                  - name: web
                    image: localhost/nakhoda/demo:1
                    command: [sh, -c, "mkdir -p /tmp/www && echo $NODE > /tmp/www/index.html && head -c 300000 /dev/zero > /tmp/www/long && exec httpd -f -p 8080 -h /tmp/www"]
                    env:
                    - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                    volumeMounts:
                    - {name: usr, mountPath: /usr, readOnly: true}
                    - {name: lib, mountPath: /lib, readOnly: true}
                    - {name: lib64, mountPath: /lib64, readOnly: true}
                    readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
                    lifecycle: {preStop: {sleep: {seconds: 3}}}
            """;

    private Machines machines;
    private Kubectl kubectl;

    /** How many machines join the master. */
    int workers() {
        return 3;
    }

    @BeforeAll
    void workersJoin() {
        machines = Machines.start(workers());
        kubectl = machines.kubectl();
        kubectl.apply("""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: everywhere}
                spec:
                  selector: {matchLabels: {app: everywhere}}
                """ + PODS.formatted("everywhere", "tolerations: [{operator: Exists}]") + """
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: everywhere}
                spec: {ipFamilyPolicy: PreferDualStack, selector: {app: everywhere}, ports: [{port: 80, targetPort: 8080}]}
                """);
        kubectl.ok("rollout status daemonset/everywhere --timeout=170s");
    }

    @AfterAll
    void theyLeave() {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    @Order(1)
    void the_master_knows_its_workers() {
        String nodes = machines.master().nakhoda(List.of("nodes")).orFail();

        for (Machine worker : machines.workers()) {
            assertThat(nodes).containsPattern(worker.name() + " +worker +ready +1 +" + worker.address());
            // by the certificate that the cluster has signed for the worker's agent
            assertThat(kubectl.ok("get --raw /api/v1/nodes/%s/proxy/pods", worker.name()))
                    .contains("everywhere-");
        }
    }

    @Test
    @Order(2)
    void every_pod_reaches_every_pod_and_the_service_by_either_family() {
        Map<String, String> names = pods("app=everywhere", ".metadata.name");
        assertThat(names).hasSize(machines.all().size());

        for (int family = 0; family < 2; family++) {
            Map<String, String> addresses = pods("app=everywhere", ".status.podIPs[" + family + "].ip");
            Map<String, String> reached = new TreeMap<>();
            names.forEach((node, pod) -> reached.put(node, fetch(pod, addresses.values())));

            reached.forEach((node, others) -> System.out.println(node + " reaches " + others));
            assertThat(reached)
                    .allSatisfy((node, others) -> assertThat(others).isEqualTo(String.join(" ", addresses.keySet())));
        }
        String service = kubectl.ok("get service everywhere -o jsonpath={.spec.clusterIPs[1]}");
        names.forEach((node, pod) ->
                assertThat(fetch(pod, "everywhere", "[" + service + "]")).matches("nkm-\\d+ nkm-\\d+"));
    }

    private String fetch(String pod, Collection<String> addresses) {
        return fetch(
                pod,
                addresses.stream()
                        .map(address -> (address.contains(":") ? "[" + address + "]" : address) + ":8080")
                        .toArray(String[]::new));
    }

    private String fetch(String pod, String... hosts) {
        List<String> command = new ArrayList<>(List.of("exec", pod, "--", "curl", "-g", "-sS", "-m", "20"));
        Stream.of(hosts).map(host -> "http://" + host + "/").forEach(command::add);
        return kubectl.run(command.toArray(String[]::new)).orFail().strip().replace('\n', ' ');
    }

    /** Something of each pod, by its node, in the nodes' order. */
    private Map<String, String> pods(String selector, String path) {
        Map<String, String> found = new TreeMap<>();
        kubectl.run(
                        "get",
                        "pods",
                        "-l",
                        selector,
                        "-o",
                        "jsonpath={range .items[*]}{.spec.nodeName} {" + path + "}{'\\n'}{end}")
                .orFail()
                .lines()
                .map(line -> line.split(" "))
                .forEach(line -> found.put(line[0], line[1]));
        return found;
    }

    @Test
    @Order(3)
    void a_policy_knows_the_pods_of_other_machines() {
        Map<String, String> names = pods("app=everywhere", ".metadata.name");
        String guarded = machines.workers().get(0).name();
        String friend = machines.workers().get(1).name();
        String address = pods("app=everywhere", ".status.podIP").get(guarded);
        kubectl.ok("label pod %s role=friend", names.get(friend));
        kubectl.apply("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: friends}
                spec:
                  podSelector: {matchLabels: {app: everywhere}}
                  ingress: [{from: [{podSelector: {matchLabels: {role: friend}}}]}]
                """);

        eventually(() -> names.forEach((node, pod) -> {
            Result got = kubectl.call("exec %s -- curl -sS -m 2 http://%s:8080/", pod, address);
            boolean allowed = node.equals(friend) || node.equals(guarded);
            assertThat(got.exit() == 0)
                    .as("from %s to %s: %s", node, guarded, got.all())
                    .isEqualTo(allowed);
        }));
        kubectl.ok("delete networkpolicy friends");
    }

    @Test
    @Order(4)
    void an_application_is_reached_through_any_machine() {
        deploy("web", "");

        for (Machine machine : machines.all()) {
            eventually(() -> assertThat(machines.outside()
                            .run("curl", "-sS", "-m", "5", "http://" + machine.address() + ":" + NODE_PORT + "/")
                            .orFail())
                    .startsWith("nkm-"));
        }
    }

    /** Four pods, not on the master, whose answers say where they run. */
    private void deploy(String name, String tolerations) {
        kubectl.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: 4
                  selector: {matchLabels: {app: %1$s}}
                """.formatted(name)
                + PODS.formatted(name, "tolerations: [" + tolerations + "]")
                + """
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: %s}
                spec: {type: NodePort, selector: {app: %s}, ports: [{port: 80, targetPort: 8080, nodePort: %d}]}
                """.formatted(name, name, NODE_PORT));
        kubectl.ok("rollout status deployment/%s --timeout=170s", name);
    }

    @Test
    @Order(5)
    void a_rollout_loses_no_request_while_a_worker_is_drained_and_the_programs_of_another_are_killed()
            throws InterruptedException {
        Machine drained = machines.workers().get(0);
        Machine killed = machines.workers().get(1);
        SteadyRequests requests = SteadyRequests.to(
                machines.outside(), "http://" + machines.master().address() + ":" + NODE_PORT + "/");

        kubectl.ok("set env deployment/web ROUND=2");
        killed.programs().forEach(ProcessHandle::destroyForcibly);
        machines.master().nakhoda(List.of("drain", drained.name())).orFail();
        killed.start(List.of("up")).orFail();
        kubectl.ok("rollout status deployment/web --timeout=170s");

        List<String> answers = requests.stop();
        System.out.println(answers.size() + " requests during the rollout");
        assertThat(SteadyRequests.lost(answers)).isEmpty();
        assertThat(answers).hasSizeGreaterThan(20);
        assertThat(pods("app=web", ".metadata.name")).doesNotContainKey(drained.name());
        kubectl.ok("uncordon %s", drained.name());
    }

    @Test
    @Order(6)
    void the_pods_of_a_machine_without_power_run_elsewhere() throws InterruptedException {
        kubectl.ok("delete service/web");
        deploy(
                "patient",
                Stream.of("not-ready", "unreachable")
                        .map(taint -> "{key: node.kubernetes.io/" + taint
                                + ", operator: Exists, effect: NoExecute, tolerationSeconds: 1}")
                        .reduce((one, other) -> one + ", " + other)
                        .orElseThrow());
        List<String> nodes = ready("patient");
        Machine lost = machines.workers().stream()
                .filter(worker -> nodes.contains(worker.name()))
                .findFirst()
                .orElseThrow();
        SteadyRequests requests = SteadyRequests.to(
                machines.outside(), "http://" + machines.master().address() + ":" + NODE_PORT + "/");

        machines.connect(lost, false);

        eventually(() -> assertThat(ready("patient")).hasSize(4).doesNotContain(lost.name()));
        List<String> answers = requests.stop();
        System.out.println(answers.size() + " requests while a machine lost power");
        assertThat(SteadyRequests.lost(answers))
                .as("but for one that was just being answered")
                .hasSizeLessThanOrEqualTo(1);
        assertThat(answers).hasSizeGreaterThan(20);
        machines.connect(lost, true);
        kubectl.ok("wait --for=condition=Ready node/%s --timeout=120s", lost.name());
    }

    private List<String> ready(String app) {
        String path =
                "jsonpath={range .items[?(@.status.containerStatuses[0].ready==true)]}{.spec.nodeName} {.metadata.deletionTimestamp}{'\\n'}{end}";
        return kubectl.run("get", "pods", "-l", "app=" + app, "-o", path)
                .orFail()
                .lines()
                .filter(line -> line.endsWith(" "))
                .map(String::strip)
                .toList();
    }

    @Test
    @Order(7)
    void a_worker_comes_back_on_another_link_without_a_token() {
        Machine worker = machines.workers().get(0);
        worker.nakhoda(List.of("down")).orFail();
        machines.moveBehindRouter(worker);

        worker.start(List.of("up")).orFail();

        assertThat(worker.nakhoda(List.of("status")).orFail())
                .contains("containerd", "node")
                .doesNotContain("postgres");
        eventually(() -> {
            Map<String, String> addresses = pods("app=everywhere", ".status.podIP");
            assertThat(addresses).hasSameSizeAs(machines.all());
            pods("app=everywhere", ".metadata.name").forEach((node, pod) -> {
                assertThat(fetch(pod, addresses.values())).isEqualTo(String.join(" ", addresses.keySet()));
                // in packets as long as the link lets through
                assertThat(kubectl.ok(
                                "exec %s -- curl -sS -m 20 -o /dev/null -w %%{size_download} http://%s:8080/long",
                                pod, addresses.get(worker.name())))
                        .isEqualTo("300000");
            });
        });
    }

    @Test
    @Order(8)
    void a_worker_leaves_in_order() {
        Machine worker = machines.workers().get(0);

        machines.master().nakhoda(List.of("remove", worker.name())).orFail();

        assertThat(machines.master().nakhoda(List.of("nodes")).orFail()).doesNotContain(worker.name());
        assertThat(Arrays.asList(kubectl.ok("get pods -l app=patient -o jsonpath={.items[*].spec.nodeName}")
                        .split(" ")))
                .doesNotContain(worker.name());
    }
}
