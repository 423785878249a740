package org.nakhoda.apiserver.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.apiserver.testing.KubectlOverHttp;
import org.nakhoda.apiserver.testing.KubectlOverHttp.Ended;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** The plugin that the packages hold, called by the real kubectl. */
class KubectlHistoryTest {
    private static final Path PLUGINS =
            Path.of("../src/dist/src/main/resources/org/nakhoda/dist/packaging").toAbsolutePath();

    @TempDir
    private Path directory;

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private KubectlOverHttp http;

    private Ended history(String arguments) throws IOException, InterruptedException {
        List<Path> kubectls = KubectlOverHttp.kubectls();
        return http.runPlugin(
                kubectls.get(kubectls.size() - 1), PLUGINS, namespace, ("history " + arguments).split(" "));
    }

    @Test
    void it_shows_the_line_of_an_object_and_a_namespace_an_earlier_state_and_a_difference() throws Exception {
        String deployments = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        String first = admin.post(
                        deployments,
                        "{metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {a: b}},"
                                + " template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: 'web:1'}]}}}}")
                .revision();
        admin.strategic(
                        deployments + "/web?fieldManager=pen",
                        "{spec: {template: {spec: {containers: [{name: web, image: 'web:2'}]}}}}")
                .expect(200);
        admin.post(
                        "/api/v1/namespaces/" + namespace + "/events",
                        "{metadata: {name: e}, reason: Odd, message: \"a\\e[2J\\nb\","
                                + " involvedObject: {apiVersion: v1, kind: Pod, name: p, namespace: " + namespace
                                + "}}")
                .expect(201);
        String image = "spec.template.spec.containers[web].image";

        try (KubectlOverHttp started = new KubectlOverHttp(directory)) {
            http = started;
            assertThat(history("deploy/web --what object --since 2h").orFail().lines())
                    .anyMatch(line -> line.matches(".* deployment/web +changed +\\S+ \\(pen\\) +\\Q" + image + "\\E"))
                    .last()
                    .asString()
                    .contains(first, "created");
            assertThat(history("-n " + namespace).orFail()).contains("deployment/web", "pod/p", "Odd: a [2J b\n");
            assertThat(history("Deployment.apps web --as-of=" + first).orFail()).contains("image: web:1\n");
            assertThat(history("deployments --as-of " + first + " -oname").orFail())
                    .endsWith("deployment.apps/web\n");
            assertThat(history("deploy -la=none --as-of " + first).orFail())
                    .endsWith("No deployments existed at that time.\n");
            assertThat(history("deploy/web --diff --from " + first).orFail())
                    .contains("--- revision " + first)
                    .contains("- " + image + ": \"web:1\"\n+ " + image + ": \"web:2\"\n");

            assertThat(history("deploy/web --as-of noon")).satisfies(ended -> {
                assertThat(ended.exit()).isOne();
                assertThat(ended.text()).contains("\"noon\" is neither a revision nor a time");
            });
            assertThat(history("nothing/n").text()).endsWith("doesn't have a resource type \"nothing\"\n");
        }
    }
}
