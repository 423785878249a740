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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.host.datadir.FileTree;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Pki;
import org.nakhoda.it.cluster.Shell;

/** What holds in every server that is given the WAR and a few system properties. */
@Timeout(600)
abstract class WarDeploymentContract {
    static final String LOOPBACK = "127.0.0.1";
    static final int API_PORT = FreePorts.on(LOOPBACK);
    static final int SERVERS_PORT = FreePorts.on(LOOPBACK);
    static final Path HOME = Path.of(System.getProperty("nakhoda.home"));
    static final Path FOLDER = Path.of("/var/tmp/nakhoda-it-war-" + API_PORT);
    static final Path DATA = FOLDER.resolve("data");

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
            FileTree.createPassable(FOLDER);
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

    static HttpRequest.Builder request(int port, String uri) {
        return HttpRequest.newBuilder(URI.create("https://" + LOOPBACK + ":" + port + uri));
    }
}
