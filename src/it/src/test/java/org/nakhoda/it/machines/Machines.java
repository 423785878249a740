package org.nakhoda.it.machines;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.wire.Network;

/** A master and workers that have joined it as a user lets them, and that are purged when closed. Needs root. */
public final class Machines implements AutoCloseable {
    private static final List<String> DUAL_STACK = List.of(
            "up",
            "--cluster-cidr",
            "10.244.0.0/16,fd00:10:244::/56",
            "--service-cidr",
            "10.96.0.0/16,fd00:10:96::/112");

    private final Network network;
    private final List<Machine> all;

    private Machines(int size, Map<String, String> environment) {
        this.network = Network.make(size);
        this.all = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new Machine(number, network, environment))
                .toList();
    }

    /** @return when all nodes are ready; skips the calling test where namespaces cannot be made */
    public static Machines start(int workers) {
        return start(workers, Map.of());
    }

    /** @param environment of all programs on all machines */
    public static Machines start(int workers, Map<String, String> environment) {
        return start(workers, environment, false);
    }

    /** Nodes have an IPv6 address too. */
    public static Machines startDualStack(int workers, Map<String, String> environment) {
        return start(workers, environment, true);
    }

    private static Machines start(int workers, Map<String, String> environment, boolean ipv6) {
        assumeTrue("root".equals(System.getProperty("user.name")), "nodes with real containers need root");
        Machines machines = new Machines(1 + workers, environment);
        try {
            machines.all.parallelStream().forEach(Machine::purge);
            if (ipv6) {
                machines.all.forEach(
                        machine -> machine.useIpv6Address(machines.network.addIpv6Address(machine.number())));
            }
            machines.master().start(DUAL_STACK).orFail();
            machines.workers().parallelStream().forEach(machines::join);
            return machines;
        } catch (AssertionError | RuntimeException e) {
            machines.close();
            throw e;
        }
    }

    public void join(Machine worker) {
        List<String> command = List.of(
                master().nakhoda(List.of("token", "--worker")).orFail().strip().split(" "));
        worker.start(command.subList(1, command.size())).orFail();
    }

    public Machine master() {
        return all.get(0);
    }

    public List<Machine> workers() {
        return all.subList(1, all.size());
    }

    public List<Machine> all() {
        return all;
    }

    /** Outside: a machine that is none of the cluster's. */
    public Shell outside() {
        return network.clients();
    }

    /** Pulls a machine's plug out of the network, or puts it in again. */
    public void connect(Machine machine, boolean in) {
        network.plug(machine.number(), in);
    }

    /** Moves a machine, which is down, to a network that a router connects with that of the others. */
    void moveBehindRouter(Machine machine) {
        machine.movedTo(network.moveBehindRouter(machine.number()));
    }

    /** The administrator's, on the master. */
    public Kubectl kubectl() {
        List<Path> binaries = Kubectl.binaries();
        Path kubeconfig = master().data().resolve("admin.kubeconfig");
        Shell shell = new Shell(master().shell().prefix(), Map.of("KUBECONFIG", kubeconfig.toString()), Path.of("/"));
        return new Kubectl(shell, binaries.get(binaries.size() - 1));
    }

    @Override
    public void close() {
        all.forEach(machine -> connect(machine, true));
        all.forEach(Machine::keepLogs);
        workers().parallelStream().forEach(Machine::purge);
        master().purge();
        network.close();
    }
}
