package org.nakhoda.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.settings.FreePorts;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.it.cluster.ControlPlaneCluster;
import org.nakhoda.it.cluster.Pki;
import org.nakhoda.it.cluster.Shell;

/** A plain Payara Micro with an HTTPS port of its own, into which the WAR is deployed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class DeployedWarIT {
    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String LOOPBACK = "127.0.0.1";

    private final Shell shell = new Shell(List.of(), Map.of(), HOME);
    private final int apiPort = FreePorts.on(LOOPBACK);
    private final int serversPort = FreePorts.on(LOOPBACK);
    private Path data;
    private Process payara;
    private BufferedReader answers;
    private HttpClient client;

    @BeforeAll
    void start() throws Exception {
        data = Files.createTempDirectory(Path.of("/var/tmp"), "nakhoda-it-war");
        // the database's user must pass through
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx--x--x"));
        shell.run("cp", "-r", ControlPlaneCluster.shared().pki().toString(), data.toString())
                .orFail();
        Files.write(
                data.resolve("settings"),
                List.of(
                        "data-dir=" + data,
                        "node-name=m1",
                        "node-address=" + LOOPBACK,
                        "api-address=" + LOOPBACK,
                        "api-port=" + apiPort));
        Path log = Files.createDirectories(HOME.resolve("src/it/target/cluster-logs/war"))
                .resolve("master.log");
        payara = new ProcessBuilder(command()).redirectError(log.toFile()).start();
        answers = payara.inputReader(StandardCharsets.UTF_8);
        client = HttpClient.newBuilder()
                .sslContext(Pki.adminContext(data.resolve("pki")))
                .build();
        deploy();
    }

    private List<String> command() throws Exception {
        Path distribution = HOME.resolve("src/dist/target/nakhoda");
        Path pki = data.resolve("pki");
        String password = Files.readString(pki.resolve("keystore.password")).strip();
        Path commands = Files.write(
                data.resolve("before-boot"),
                Stream.of(
                                "hazelcast-config-specific-configuration.enabled=false",
                                "network-config.network-listeners.network-listener.http-listener.enabled=false",
                                "network-config.network-listeners.network-listener.https-listener.enabled=true",
                                "network-config.network-listeners.network-listener.https-listener.address=" + LOOPBACK,
                                "network-config.network-listeners.network-listener.https-listener.port=" + serversPort,
                                "network-config.protocols.protocol.https-listener.http.http2-enabled=false",
                                "network-config.protocols.protocol.https-listener.ssl.cert-nickname=apiserver",
                                "network-config.protocols.protocol.https-listener.ssl.client-auth=want")
                        .map(line -> "set configs.config.server-config." + line)
                        .toList());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + data,
                "-Djavax.net.ssl.keyStore=" + pki.resolve("apiserver.p12"),
                "-Djavax.net.ssl.keyStorePassword=" + password,
                "-Djavax.net.ssl.trustStore=" + trustingOneMore(pki, password.toCharArray()),
                "-Djavax.net.ssl.trustStorePassword=" + password,
                "-D" + Settings.FILE_PROPERTY + "=" + data.resolve("settings")));
        Path micro = distribution.resolve("payara-micro.jar");
        try (JarFile jar = new JarFile(micro.toFile())) {
            // what "java -jar" would do
            for (String opened :
                    jar.getManifest().getMainAttributes().getValue("Add-Opens").split(" +", -1)) {
                command.add("--add-opens=" + opened + "=ALL-UNNAMED");
            }
        }
        Path tests = Path.of(Deployer.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        command.addAll(List.of(
                "-cp",
                micro + ":" + tests,
                Deployer.class.getName(),
                distribution.resolve("apiserver.war").toString(),
                "--nocluster",
                "--nohazelcast",
                "--disablephonehome",
                "--prebootcommandfile",
                commands.toString()));
        return command;
    }

    /** The server trusts an authority that has no say in the cluster, as it may for its other applications. */
    private Path trustingOneMore(Path pki, char[] password) throws Exception {
        KeyStore trusted = KeyStore.getInstance(pki.resolve("truststore.p12").toFile(), password);
        trusted.setCertificateEntry("other", Pki.certificate(pki.resolve("front-proxy-ca.crt")));
        Path file = data.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, password);
        }
        return file;
    }

    @AfterAll
    void stop() throws Exception {
        payara.destroy();
        payara.waitFor();
        shell.run("rm", "-rf", data.toString()).orFail();
    }

    /** @return the names of the server's threads afterwards */
    private String order(String what) {
        new PrintStream(payara.getOutputStream(), true, StandardCharsets.UTF_8).println(what);
        return answers.lines()
                .filter(line -> line.startsWith(Deployer.DONE))
                .findFirst()
                .orElseThrow();
    }

    private void deploy() {
        order("deploy");
        // which the controllers make
        eventually(() -> assertThat(status(request(serversPort, CONFIG_MAPS + "/kube-root-ca.crt")))
                .isEqualTo(200));
    }

    private static HttpRequest.Builder request(int port, String uri) {
        return HttpRequest.newBuilder(URI.create("https://" + LOOPBACK + ":" + port + uri));
    }

    private static HttpRequest.Builder creation(int port, String name) {
        return request(port, CONFIG_MAPS)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"metadata\":{\"name\":\"" + name + "\"}}"));
    }

    private int status(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    @Test
    void the_same_api_answers_at_both_ports() throws Exception {
        try (Stream<String> events = client.send(
                        request(serversPort, CONFIG_MAPS + "?watch=1").build(), BodyHandlers.ofLines())
                .body()) {
            assertThat(status(creation(serversPort, "by-servlet"))).isEqualTo(201);
            assertThat(status(creation(apiPort, "by-door"))).isEqualTo(201);

            assertThat(events.filter(event -> event.contains("\"by-")).limit(2)).hasSize(2);
        }
        for (int port : List.of(apiPort, serversPort)) {
            assertThat(client.send(request(port, CONFIG_MAPS).build(), BodyHandlers.ofString())
                            .body())
                    .contains("by-servlet", "by-door");
        }
    }

    @Test
    void a_certificate_that_the_server_alone_trusts_is_nobodys() throws Exception {
        HttpClient stranger = HttpClient.newBuilder()
                .sslContext(Pki.contextOf(data.resolve("pki"), "front-proxy-client"))
                .build();

        assertThat(stranger.send(request(serversPort, CONFIG_MAPS).build(), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void who_asks_the_servers_port_for_an_upgrade_is_told_the_right_one() throws IOException {
        try (Socket socket = client.sslContext().getSocketFactory().createSocket(LOOPBACK, serversPort)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("POST /api/v1/namespaces/default/pods/a/exec HTTP/1.1\r\nHost: a\r\n"
                                    + "Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\nContent-Length: 0\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));

            String answer = new Scanner(socket.getInputStream(), StandardCharsets.US_ASCII)
                    .useDelimiter("\"code\"")
                    .next();

            assertThat(answer).startsWith("HTTP/1.1 400").contains("use the API's own, " + apiPort);
        }
    }

    @Test
    @Tag("long")
    void undeploying_leaves_neither_the_port_nor_its_threads_and_the_next_deployment_has_the_state() {
        assertThat(status(creation(apiPort, "kept"))).isEqualTo(201);
        assertThat(order("look")).contains("door-", "HttpClient-");

        order("undeploy");

        eventually(() -> assertThat(order("look"))
                .doesNotContain(
                        "door-",
                        "globalEventExecutor",
                        "master-",
                        "store-",
                        "HttpClient-",
                        "CachedSingleThreadScheduler"));
        assertThatThrownBy(() -> new Socket(LOOPBACK, apiPort).close()).isInstanceOf(ConnectException.class);
        deploy();
        assertThat(status(request(apiPort, CONFIG_MAPS + "/kept"))).isEqualTo(200);
    }
}
