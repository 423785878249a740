package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** A cluster whose pods are connected by a network that a DaemonSet installs, as Flannel and others do. */
@Tag("long")
class AlternativeCniIT {
    private static final Path COMMON_FOLDER = Path.of("/etc/cni/net.d");
    private static final String FILE = "10-nakhoda-it.conflist";

    @BeforeEach
    void requireNoOther() throws IOException {
        if (Files.isDirectory(COMMON_FOLDER)) {
            try (Stream<Path> files = Files.list(COMMON_FOLDER)) {
                assumeTrue(files.findAny().isEmpty(), "this machine has another CNI network already");
            }
        }
    }

    @AfterEach
    void removeConfiguration() throws IOException {
        Files.deleteIfExists(COMMON_FOLDER.resolve(FILE));
    }

    @Test
    void pods_run_once_its_daemon_is_there_and_services_names_and_policies_hold_among_them() {
        try (TestCluster cluster = TestCluster.prepare("nakhoda-on", "172.31.242.1")) {
            cluster.nakhoda("up", "--network", "none").orFail();
            Kubectl kubectl = cluster.kubectl();
            eventually(() -> assertThat(ready(kubectl)).startsWith("False").contains("cni plugin not initialized"));

            String range = eventually(() -> {
                String podCidr = kubectl.ok("get node node-a -o jsonpath={.spec.podCIDR}");
                assertThat(podCidr).isNotEmpty();
                return podCidr;
            });
            kubectl.apply(network(range, cluster.data().resolve("other-addresses")));
            eventually(() -> assertThat(ready(kubectl)).startsWith("True"));

            kubectl.apply(Manifests.webApplication("default", "web", 2));
            kubectl.apply(Manifests.podWithTheNodesPrograms("default", "client"));
            kubectl.ok("rollout status deployment/web --timeout=120s");
            kubectl.ok("wait --for=condition=Ready pod/client --timeout=120s");
            eventually(() -> assertThat(kubectl.ok("exec client -- curl -sS -m 10 http://web.default/"))
                    .startsWith("web-"));
            String address = kubectl.ok("get service web -o jsonpath={.spec.clusterIP}");
            assertThat(Manifests.fetch(cluster.onNode(), "http://" + address + "/"))
                    .startsWith("web-");

            kubectl.apply("""
                    apiVersion: networking.k8s.io/v1
                    kind: NetworkPolicy
                    metadata: {name: closed, namespace: default}
                    spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
                    """);
            eventually(() -> assertThat(kubectl.call("exec client -- curl -sS -m 2 http://web.default/")
                            .exit())
                    .isNotZero());
        }
    }

    private static String ready(Kubectl kubectl) {
        return kubectl.ok("get node node-a -o jsonpath={.status.conditions[?(@.type==\"Ready\")]['status','message']}");
    }

    /** @param addresses where its plugin notes which ones are taken */
    private static String network(String range, Path addresses) {
        return """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: other-network, namespace: kube-system}
                data:
                  network.conflist: |
                    {"cniVersion": "0.3.1", "name": "other", "plugins": [{"type": "ptp", "ipam": {"type": "host-local",
                     "subnet": "%s", "dataDir": "%s", "routes": [{"dst": "0.0.0.0/0"}]}}]}
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: other-network, namespace: kube-system}
                spec:
                  selector: {matchLabels: {app: other-network}}
                  template:
                    metadata: {labels: {app: other-network}}
                    spec:
                      hostNetwork: true
                      priorityClassName: system-node-critical
                      terminationGracePeriodSeconds: 1
                      tolerations: [{operator: Exists, effect: NoSchedule}]
                      containers:
                      - name: install
                        image: %s
                        command: ["sh", "-c", "cp /config/network.conflist /net.d/new && mv /net.d/new /net.d/%s && exec sleep 100000"]
                        volumeMounts:
                        - {name: config, mountPath: /config}
                        - {name: net-d, mountPath: /net.d}
                      volumes:
                      - {name: config, configMap: {name: other-network}}
                      - {name: net-d, hostPath: {path: /etc/cni/net.d}}
                """.formatted(range, addresses, Manifests.IMAGE, FILE);
    }
}
