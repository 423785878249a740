package org.nakhoda.it.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.access.AccessChecks.Check;
import org.nakhoda.it.cluster.ClientProcess;
import org.nakhoda.it.cluster.ExtensionAddress;
import org.nakhoda.it.machines.Machine;
import org.nakhoda.it.wire.Network;
import tools.jackson.databind.JsonNode;

/** The access checks at the leader and at both followers. The masters are nodes too, so that each can proxy to pods, and a worker has joined. */
@Tag("long")
class AccessOfThreeMastersIT extends AccessTests {
    private static final int MASTERS = 3;

    private Network network;
    private List<Machine> machines = List.of();
    private Process checks;
    private CompletableFuture<String> errors;

    @BeforeAll
    void setUp(@TempDir Path directory) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces and containers need root");
        network = Network.make(MASTERS + 1);
        machines = IntStream.rangeClosed(1, MASTERS + 1)
                .mapToObj(number -> new Machine(number, network))
                .toList();
        machines.parallelStream().forEach(Machine::purge);
        ExtensionAddress extensions = ExtensionAddress.create(directory, Network.CLIENTS, 8443);
        startMaster(first(), "nakhoda up", extensions);
        String joinCommand = first().nakhoda(List.of("token", "--worker")).orFail();
        worker().start(arguments(joinCommand)).orFail();
        for (Machine master : machines.subList(1, MASTERS)) {
            String command = first().nakhoda(List.of("token", "create")).orFail();
            startMaster(master, command, extensions);
        }
        eventually(() -> assertThat(first().nakhoda(List.of("masters")).orFail())
                .containsPattern("(?is)(\\b(leader|follower)\\b.*){" + MASTERS + "}"));

        Topology topology = new Topology(
                first().data().resolve("admin.kubeconfig"),
                machines.subList(0, MASTERS).stream()
                        .map(master -> "https://" + master.address() + ":6443")
                        .toList(),
                extensions,
                joinCommand,
                worker().name(),
                first().name(),
                worker().data().resolve("pki"));
        checks = ClientProcess.start(
                network.clients(), AccessProcess.class, Json.mapper().writeValueAsString(topology));
        errors =
                CompletableFuture.supplyAsync(() -> checks.errorReader().lines().collect(Collectors.joining("\n")));
    }

    private Machine first() {
        return machines.get(0);
    }

    private Machine worker() {
        return machines.get(MASTERS);
    }

    private static void startMaster(Machine master, String command, ExtensionAddress extensions) {
        List<String> arguments = new ArrayList<>(arguments(command));
        arguments.addAll(extensions.masterFlags());
        master.start(arguments).orFail();
    }

    private static List<String> arguments(String command) {
        List<String> words = List.of(command.strip().split("\\s+"));
        return words.subList(1, words.size());
    }

    @AfterAll
    void tearDown() {
        if (checks != null) {
            checks.destroyForcibly();
        }
        machines.forEach(Machine::keepLogs);
        machines.parallelStream().forEach(Machine::purge);
        if (network != null) {
            network.close();
        }
    }

    @Override
    List<String> run(Check check) throws IOException {
        if (checks.isAlive()) {
            checks.outputWriter().append(check.name()).append('\n').flush();
        }
        String line = checks.inputReader().readLine();
        if (line == null) {
            throw new AssertionError("the process with the checks has exited: " + errors.join());
        }
        return Json.parse(line).valueStream().map(JsonNode::asString).toList();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void every_master_rejects_a_removed_worker_and_ends_its_watch() throws Exception {
        assertHolds(Check.WORKER_WATCHES);

        first().nakhoda(List.of("remove", worker().name(), "--force")).orFail();

        assertHolds(Check.WORKER_REMOVED);
    }
}
