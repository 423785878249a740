package org.nakhoda.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Pki;
import org.nakhoda.it.cluster.Shell;

/** What holds in every server that is given the WAR and a few system properties. */
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class WarDeploymentContract {
    static final String LOOPBACK = "127.0.0.1";
    static final int API_PORT = FreePorts.on(LOOPBACK);
    static final int SERVERS_PORT = FreePorts.on(LOOPBACK);
    static final Path HOME = Path.of(System.getProperty("nakhoda.home"));
    static final Path FOLDER = Path.of("/var/tmp/nakhoda-it-war-" + API_PORT);
    static final Path DATA = FOLDER.resolve("data");

    private static final int LAST = Integer.MAX_VALUE;

    /** Each subclass runs in a JVM of its own, with its server's adapter. */
    private static boolean timerFixtureCreated;

    @Deployment(testable = false)
    public static WebArchive war() {
        return ShrinkWrap.create(ZipImporter.class, "nakhoda.war")
                .importFrom(
                        HOME.resolve("src/dist/target/nakhoda/apiserver.war").toFile())
                .as(WebArchive.class);
    }

    /** Unpacks a server, and tells its adapter where it is and what Java is started with. */
    interface Setup {
        Map<String, String> configuration(String javaOptions) throws Exception;
    }

    /** Arquillian checks an adapter's configuration before any method of a test is run. */
    static ArquillianExtension arquillian(Setup setup) {
        try {
            DirectoryTreeOperations.createPassable(FOLDER);
            Runtime.getRuntime().addShutdownHook(new Thread(WarDeploymentContract::clearAway));
            setup.configuration(String.join(
                            " ",
                            "-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                            "-Djava.io.tmpdir=" + FOLDER,
                            "-Dnakhoda.data-dir=" + DATA,
                            "-Dnakhoda.node-name=m1",
                            "-Dnakhoda.node-address=" + LOOPBACK,
                            "-Dnakhoda.api-address=" + LOOPBACK,
                            "-Dnakhoda.api-port=" + API_PORT))
                    .forEach((name, value) -> System.setProperty("arq.container.server.configuration." + name, value));
        } catch (Exception e) {
            throw new IllegalStateException("the server cannot be set up", e);
        }
        return new ArquillianExtension();
    }

    @BeforeEach
    void awaitMaster() {
        eventually(() -> kubectl().ok("get serviceaccount default"));
        if (!timerFixtureCreated) {
            createTimerFixture();
            timerFixtureCreated = true;
        }
    }

    /** Objects that only a timer acts on. They are created first and checked last, so that the other tests run while the timers are due. */
    private static void createTimerFixture() {
        kubectl().apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: widgets.example.org}
                spec:
                  group: example.org
                  scope: Namespaced
                  names: {plural: widgets, kind: Widget}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                ---
                apiVersion: v1
                kind: Node
                metadata: {name: without-agent}
                spec: {unschedulable: true}
                ---
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: without-target}
                spec:
                  maxReplicas: 2
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: missing}
                """);
        eventually(() -> kubectl().withInput("""
                apiVersion: example.org/v1
                kind: Widget
                metadata:
                  name: orphan
                  ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: deleted, uid: deleted}]
                """, "apply", "-f", "-").orFail());
    }

    /** Arquillian has stopped the server by then; some adapters kill it, which its database outlives. */
    private static void clearAway() {
        Shell shell = new Shell(List.of(), Map.of("NAKHODA_NO_BUILD", "1"), HOME);
        shell.run("./nakhoda", "down", "--data-dir", DATA.toString());
        shell.run("rm", "-rf", FOLDER.toString());
    }

    private static Kubectl kubectl() {
        List<Path> binaries = Kubectl.binaries();
        return new Kubectl(
                new Shell(
                        List.of(),
                        Map.of("KUBECONFIG", DATA.resolve("admin.kubeconfig").toString()),
                        HOME),
                binaries.get(binaries.size() - 1));
    }

    @Test
    void the_controllers_make_a_deployments_pod_and_the_scheduler_looks_for_a_node() {
        kubectl().ok("create deployment hello --image=localhost/nakhoda/demo:1");

        eventually(() -> assertThat(kubectl().ok("get pods -o jsonpath={..conditions[*].reason}"))
                .isEqualTo("Unschedulable"));
    }

    @Test
    void what_jax_rs_refuses_is_a_status() throws Exception {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(Pki.adminContext(DATA.resolve("pki")))
                .build();

        String answer = client.send(
                        request(API_PORT, "/api")
                                .method("BREW", BodyPublishers.noBody())
                                .build(),
                        BodyHandlers.ofString())
                .body();

        assertThat(answer).contains("\"MethodNotAllowed\"");
    }

    @Test
    @Order(LAST)
    void theDiscoveryTimerLetsTheGarbageCollectorSeeANewCustomResource() {
        eventually(() -> assertThat(kubectl().ok("get widgets -o name")).isEmpty());
    }

    @Test
    @Order(LAST - 1)
    @Tag("long")
    void theNodeMonitorTimerMarksANodeWithoutHeartbeats() {
        eventually(() -> assertThat(kubectl()
                        .ok("get node without-agent -o jsonpath={.status.conditions[?(@.type==\"Ready\")].status}"))
                .isEqualTo("Unknown"));
    }

    /**
     * Creating the target does not wake the autoscaler. This runs after the node's grace period, when the evaluation that the
     * autoscaler's own status update caused is past.
     */
    @Test
    @Order(LAST)
    @Tag("long")
    void theAutoscalingTimerKeepsEvaluatingAnUnchangedAutoscaler() {
        kubectl().ok("create deployment missing --replicas=0 --image=localhost/nakhoda/demo:1");

        eventually(() -> assertThat(kubectl().ok("get hpa without-target -o jsonpath={.status.conditions[*].reason}"))
                .contains("SucceededGetScale"));
    }

    static HttpRequest.Builder request(int port, String uri) {
        return HttpRequest.newBuilder(URI.create("https://" + LOOPBACK + ":" + port + uri));
    }
}
