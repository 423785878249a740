package org.nakhoda.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.it.cluster.ExternalPostgresServer;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.machines.Machine;
import org.nakhoda.it.wire.Network;

/** One test in four servers, each on a machine of its own, and then what they do together. {@code src/it/run-servers} runs it. */
@Tag("servers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServersIT {
    private static final Path FOLDER = Path.of("/var/tmp/nakhoda-it-servers");
    private static final Duration WATCH = Duration.ofMinutes(10);
    private static final int REDEPLOYMENTS = 5;
    private static final int COUNT = ServerProduct.values().length;

    private final Map<ServerProduct, Server> servers = new EnumMap<>(ServerProduct.class);
    private final Map<ServerProduct, Watch> watches = new EnumMap<>(ServerProduct.class);
    private Network network;
    private Path war;

    private record Watch(Process kubectl, Instant since) {}

    @BeforeAll
    void makeMachines() throws IOException {
        DirectoryTreeOperations.delete(FOLDER);
        war = War.in(FOLDER);
        network = Network.make(COUNT + 1);
    }

    @AfterAll
    void clearAway() throws IOException {
        watches.values().forEach(watch -> watch.kubectl().destroy());
        for (Server server : servers.values()) {
            server.close();
        }
        network.close();
        DirectoryTreeOperations.delete(FOLDER);
    }

    private Server server(ServerProduct brand) throws IOException {
        if (!servers.containsKey(brand)) {
            Machine machine = new Machine(1 + brand.ordinal(), network);
            machine.purge();
            servers.put(brand, new Server(brand, machine, FOLDER.resolve(brand.name()), war));
        }
        return servers.get(brand);
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource
    void a_copied_file_is_a_master(ServerProduct brand) throws IOException {
        Server server = server(brand);
        Instant begin = Instant.now();

        server.deploy();

        System.out.println(brand + " is ready after "
                + Duration.between(begin, Instant.now()).toSeconds() + " s");
        assertThat(Files.size(war)).isLessThan(70_000_000);
        eventually(() -> server.kubectl().ok("get serviceaccount default"));
        server.kubectl().ok("create configmap kept --from-literal=by=%s", brand);
        watches.put(
                brand,
                new Watch(
                        server.kubectl().start("get --raw /api/v1/namespaces/default/configmaps?watch=1"),
                        Instant.now()));
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void a_worker_joins_it_and_runs_a_deployment(ServerProduct brand) throws IOException {
        Kubectl kubectl = server(brand).kubectl();
        Machine worker = new Machine(COUNT + 1, network);
        List<String> line =
                List.of(server(brand).nakhoda("token", "--worker").strip().split(" "));
        try {
            worker.start(line.subList(1, line.size())).orFail();
            kubectl.ok("create deployment hello --image=localhost/nakhoda/demo:1");
            kubectl.ok("rollout status deployment/hello");

            assertThat(kubectl.ok("exec deployment/hello -- hostname")).startsWith("hello-");
        } finally {
            worker.purge();
        }
    }

    @Order(3)
    @ParameterizedTest
    @EnumSource
    void the_launcher_asks_it_and_leaves_it_alone(ServerProduct brand) throws IOException {
        Server server = server(brand);

        assertThat(server.nakhoda("masters")).contains(server.machine().name());
        assertThat(server.nakhoda("kubeconfig")).isEqualTo(Files.readString(server.kubeconfig()));
        assertThat(server.nakhoda("backup", FOLDER.resolve("backup.gz").toString()))
                .contains("records");
        assertThat(server.nakhoda("status")).contains(Long.toString(server.jvm().pid()));
        assertThat(server.machine().purge().err()).contains("runs in an application server");
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource
    void a_watch_lasts_and_then_the_war_is_replaced_five_times_and_leaves_nothing(ServerProduct brand)
            throws Exception {
        Server server = server(brand);
        Watch watch = watches.get(brand);
        assertThat(watch.kubectl()
                        .waitFor(
                                Duration.between(Instant.now(), watch.since().plus(WATCH))
                                        .toMillis(),
                                TimeUnit.MILLISECONDS))
                .as("the watch has ended")
                .isFalse();
        server.kubectl().ok("create configmap latecomer");
        assertThat(watch.kubectl().inputReader().lines().anyMatch(event -> event.contains("latecomer")))
                .isTrue();

        for (int round = 1; round <= REDEPLOYMENTS; round++) {
            server.deploy();
            server.kubectl().ok("create namespace round-%d", round);
            String made = "get serviceaccount default --namespace round-" + round;
            eventually(() -> server.kubectl().ok(made));
        }

        assertThat(server.kubectl().ok("get configmap kept -o jsonpath={.data.by}"))
                .isEqualTo(brand.name());
        assertThat(server.kubectl().ok("get namespaces -o name").lines())
                .filteredOn(name -> name.contains("round-"))
                .hasSize(REDEPLOYMENTS);
        server.undeploy();
        requireNothingLeft(server);
    }

    private static void requireNothingLeft(Server server) throws IOException {
        // a server may remember the application that it has deployed last, whichever that is
        server.replaceNeighbour();
        try {
            awaitNothingLeft(server);
        } catch (AssertionError e) {
            throw new AssertionError("who holds it is in " + server.dumpHeap(), e);
        }
    }

    private static void awaitNothingLeft(Server server) {
        eventually(() -> {
            List<String> threads = server.jcmd("Thread.print")
                    .lines()
                    .filter(line -> line.startsWith("\""))
                    .toList();
            assertThat(threads)
                    .noneMatch(Pattern.compile(
                                    "api-http-|\"master-|store-|kube-|HttpClient-|grpc|nkm-|\"timer|delays|certificates|CachedSingleThread")
                            .asPredicate());
            assertThat(server.machine().shell().run("ss", "-Hltnp").orFail()).doesNotContain(":644", "postgres");
            assertThat(server.loaders()).as("class loaders in %s", server).isZero();
        });
    }

    @Order(5)
    @Test
    void masters_in_other_servers_join_by_one_setting_and_go_on_without_the_first() throws IOException {
        Server first = server(ServerProduct.WILDFLY);
        first.deploy();
        String join = "join=" + first.nakhoda("token").strip();
        List<Server> others = List.of(server(ServerProduct.LIBERTY), server(ServerProduct.PAYARA));
        for (Server other : others) {
            other.forget();
            other.deploy(join);
        }
        first.kubectl().ok("create configmap shared");
        eventually(() -> {
            assertThat(first.nakhoda("masters").lines())
                    .filteredOn(line -> line.toLowerCase(Locale.ROOT).contains("follower"))
                    .hasSize(2);
        });

        first.undeploy();

        for (Server other : others) {
            eventually(() -> other.kubectl().ok("label configmap shared --overwrite seen=%s", other));
        }
        for (Server other : others) {
            other.forget();
        }
        first.forget();
        requireNothingLeft(first);
        for (Server other : others) {
            requireNothingLeft(other);
        }
    }

    @Order(6)
    @Test
    void scheduler_and_controllers_run_in_two_other_servers_of_which_one_works() throws IOException {
        Server master = server(ServerProduct.GLASSFISH);
        master.deploy("embedded-components=false");
        List<String> settings = new ArrayList<>();
        for (String part : List.of("scheduler", "controllers")) {
            settings.add(part + "-kubeconfig="
                    + Files.writeString(FOLDER.resolve(part), master.nakhoda("kubeconfig", "--for", part)));
        }
        Server one = server(ServerProduct.WILDFLY);
        Server other = server(ServerProduct.LIBERTY);

        one.copyWar(settings.toArray(String[]::new));
        requireWorkOf(one, master.kubectl(), "alone");
        other.copyWar(settings.toArray(String[]::new));
        other.await("in this server, for remote masters");
        requireWorkOf(one, master.kubectl(), "beside");
        one.undeploy();
        requireWorkOf(other, master.kubectl(), "after");

        other.undeploy();
        master.undeploy();
        requireNothingLeft(one);
    }

    private static void requireWorkOf(Server holder, Kubectl kubectl, String name) {
        kubectl.ok("create deployment %s --image=localhost/nakhoda/demo:1", name);
        eventually(() -> {
            assertThat(kubectl.ok("get pods -l app=%s -o jsonpath={..conditions[*].type}", name))
                    .contains("PodScheduled");
        });
        eventually(() -> {
            assertThat(kubectl.ok(
                                    "get leases -n kube-system kube-scheduler kube-controller-manager -o jsonpath={..holderIdentity}")
                            .split(" "))
                    .hasSize(2)
                    .allMatch(identity -> identity.startsWith(holder.machine().name()));
        });
    }

    @Order(7)
    @ParameterizedTest
    @EnumSource
    void its_state_may_be_behind_a_data_source_that_cuts_no_commit_off(ServerProduct brand) throws Exception {
        Server server = server(brand);
        server.forget();
        assertThat(server.refusal("data-source=jdbc/none")).contains("the server has no data source jdbc/none");
        Path built = Path.of(System.getProperty("nakhoda.home"), "src/dist/target/nakhoda/postgres");
        network.clients().run("cp", "-r", built.toString(), FOLDER.toString()).orFail();
        Path driver = Path.of(org.postgresql.Driver.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        try (ExternalPostgresServer database =
                ExternalPostgresServer.start(network.clients(), FOLDER.resolve("postgres"), Network.CLIENTS)) {
            String hasty = server.addDataSource(new ServerProduct.Pool("hasty", database, driver, 20));
            String sound = server.addDataSource(new ServerProduct.Pool("sound", database, driver, 0));
            assertThat(server.refusal("data-source=" + hasty)).contains("cancels statements after 20 s");

            server.deploy("data-source=" + sound);
            server.kubectl().ok("create configmap pooled");
            database.crash();

            eventually(() -> server.kubectl().ok("label configmap pooled --overwrite after=crash"));
            assertThat(server.machine().data().resolve("postgres")).doesNotExist();
            server.undeploy();
        }
    }

    @Order(8)
    @Test
    void a_data_source_of_another_database_is_named() throws IOException {
        assertThat(server(ServerProduct.WILDFLY).refusal("data-source=java:jboss/datasources/ExampleDS"))
                .contains("its database is H2");
    }
}
