package org.nakhoda.it.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.nakhoda.it.cluster.Shell;

/**
 * A bridge in a namespace of its own, where the clients live, too, and a namespace for each machine behind a port of the
 * bridge. Nothing of it is in the host's network, and nothing leads out. What is done to packets is done at the ports, by
 * nftables, so that neither end notices anything but the silence.
 */
public final class Network implements AutoCloseable {
    private static final Path ANYWHERE = Path.of("/");
    /** As many machines as any test has. */
    private static final int MOST = 16;

    private static final String BRIDGE_NAMESPACE = "nkm-0";
    static final String BRIDGE = "machines";
    private static final String SUBNET = "172.30.77.";
    private static final String FAR_SUBNET = "172.30.88.";
    /** Instead of a port, in a rule for what the bridge's own namespace sends. */
    private static final int BRIDGE_ITSELF = 0;

    private static final int PEER_PORT = 6444;
    private static final int RAFT_PORT = 6445;
    private static final int DATABASE_PORT = 6446;
    /** The address of what stands beside the machines: clients, and a database that masters share. */
    public static final String CLIENTS = SUBNET + "254";

    private final int size;
    private final List<NetworkDelay> detours = new CopyOnWriteArrayList<>();
    private final Object rules = new Object();

    /** What is done to what comes in at a port: nftables' words after the chain's beginning. */
    private record Rule(int port, String words) {}

    @GuardedBy("rules")
    private final Set<Rule> inForce = new LinkedHashSet<>();

    private Network(int size) {
        this.size = size;
    }

    public static Network make(int size) {
        Network network = new Network(size);
        network.close();
        Shell outside = new Shell(List.of(), Map.of(), ANYWHERE);
        outside.run("ip", "netns", "add", BRIDGE_NAMESPACE).orFail();
        Shell bridge = network.clients();
        bridge.run("ip", "link", "set", "lo", "up").orFail();
        bridge.run("ip", "link", "add", BRIDGE, "type", "bridge").orFail();
        bridge.run("ip", "address", "add", CLIENTS + "/24", "dev", BRIDGE).orFail();
        bridge.run("ip", "link", "set", BRIDGE, "up").orFail();
        for (int number = 1; number <= size; number++) {
            network.makeMachine(number);
        }
        return network;
    }

    private void makeMachine(int number) {
        new Shell(List.of(), Map.of(), ANYWHERE)
                .run("ip", "netns", "add", namespace(number))
                .orFail();
        Shell bridge = clients();
        bridge.run("ip", "link", "add", port(number), "type", "veth", "peer", "uplink", "netns", namespace(number))
                .orFail();
        bridge.run("ip", "link", "set", port(number), "master", BRIDGE, "up").orFail();
        Shell inside = inside(number);
        inside.run("ip", "link", "set", "lo", "up").orFail();
        inside.run("ip", "address", "add", address(number) + "/24", "dev", "uplink")
                .orFail();
        inside.run("ip", "link", "set", "uplink", "up").orFail();
    }
    /** Gives a machine an IPv6 address too, and returns it. */
    public String addIpv6Address(int number) {
        String address = "fd00:30:77::" + number;
        inside(number)
                .run("ip", "address", "add", address + "/64", "dev", "uplink", "nodad")
                .orFail();
        return address;
    }

    public static String namespace(int number) {
        return "nkm-" + number;
    }

    private static String port(int number) {
        return "port-" + number;
    }

    public static String address(int number) {
        return SUBNET + number;
    }

    /** A shell where the clients are. */
    public Shell clients() {
        return new Shell(List.of("nsenter", "--net=/run/netns/" + BRIDGE_NAMESPACE), Map.of(), ANYWHERE);
    }

    /** A shell on a machine. */
    public Shell inside(int number) {
        return new Shell(List.of("nsenter", "--net=/run/netns/" + namespace(number)), Map.of(), ANYWHERE);
    }

    /** Packets from one machine to another are lost; the clients reach both. */
    public void cut(int from, int to) {
        add(new Rule(from, "ip daddr " + address(to) + " drop"));
    }

    /** What a master's database sends to another master is lost, and nothing else. */
    public void cutDatabase(int from, int to) {
        add(new Rule(from, "ip daddr " + address(to) + " tcp sport " + DATABASE_PORT + " drop"));
    }

    /** All packets between the machines and a port at {@link #CLIENTS} are lost, as if that server's host had lost its power. */
    public void cutServer(int port) {
        for (int number = 1; number <= size; number++) {
            add(new Rule(number, "ip daddr " + CLIENTS + " tcp dport " + port + " drop"));
        }
        add(new Rule(BRIDGE_ITSELF, "oifname " + BRIDGE + " tcp sport " + port + " drop"));
    }

    /** Two masters' questions and orders to each other are lost, both ways; neither elections nor databases are affected. */
    public void cutQuestions(int one, int other) {
        cutPort(one, other, PEER_PORT);
    }

    /** Two masters take no part in each other's elections any more. */
    public void cutElections(int one, int other) {
        cutPort(one, other, RAFT_PORT);
    }

    private void cutPort(int one, int other, int port) {
        for (String end : List.of("dport", "sport")) {
            add(new Rule(one, "ip daddr " + address(other) + " tcp " + end + " " + port + " drop"));
            add(new Rule(other, "ip daddr " + address(one) + " tcp " + end + " " + port + " drop"));
        }
    }

    /** Part of what a machine sends is lost, to whomever. */
    public void lose(int from, int percent) {
        add(new Rule(from, "numgen random mod 100 < " + percent + " drop"));
    }

    /** Takes back all that {@link #cut} and {@link #lose} did. */
    public void heal() {
        synchronized (rules) {
            inForce.clear();
            applyLocked();
        }
    }

    private void add(Rule rule) {
        synchronized (rules) {
            inForce.add(rule);
            applyLocked();
        }
    }

    @GuardedBy("rules")
    private void applyLocked() {
        StringBuilder table = new StringBuilder("table netdev faults\ndelete table netdev faults\n");
        table.append("table netdev faults {\n");
        for (int number = 1; number <= size; number++) {
            table.append("chain from")
                    .append(number)
                    .append(" {\ntype filter hook ingress device \"")
                    .append(port(number))
                    .append("\" priority 0; policy accept;\n");
            for (Rule rule : inForce) {
                if (rule.port() == number) {
                    table.append(rule.words()).append('\n');
                }
            }
            table.append("}\n");
        }
        table.append("}\ntable ip faults\ndelete table ip faults\n");
        table.append("table ip faults {\nchain out {\ntype filter hook output priority 0; policy accept;\n");
        inForce.stream().filter(rule -> rule.port() == BRIDGE_ITSELF).forEach(rule -> table.append(rule.words())
                .append('\n'));
        clients()
                .run(Duration.ofMinutes(1), table.append("}\n}\n").toString(), List.of("nft", "-f", "-"))
                .orFail();
    }

    /**
     * Moves a machine to a link of its own, from which all others are reached through a router.
     *
     * @return its address there
     */
    public String moveBehindRouter(int number) {
        String port = port(number);
        String router = FAR_SUBNET + "254";
        clients().run("ip", "link", "set", port, "nomaster").orFail();
        clients().run("ip", "address", "add", router + "/24", "dev", port).orFail();
        clients().run("sysctl", "-qw", "net.ipv4.ip_forward=1").orFail();
        for (int other = 1; other <= size; other++) {
            String gateway = other == number ? router : CLIENTS;
            if (other == number) {
                inside(number).run("ip", "address", "flush", "dev", "uplink").orFail();
                inside(number)
                        .run("ip", "address", "add", FAR_SUBNET + number + "/24", "dev", "uplink")
                        .orFail();
            }
            inside(other)
                    .run("ip", "route", "replace", "default", "via", gateway)
                    .orFail();
        }
        return FAR_SUBNET + number;
    }

    /** Pulls the plug of a machine, or puts it in again. */
    public void plug(int number, boolean in) {
        clients().run("ip", "link", "set", port(number), in ? "up" : "down").orFail();
    }

    /** Why nothing can be delayed on this machine. */
    public Optional<String> undelayable() {
        return NetworkDelay.impossible(clients());
    }

    /** What any machine sends and what it gets takes so much longer, until {@link #hurry}. */
    public void delay(Duration delay) {
        for (int number = 1; number <= size; number++) {
            detours.add(NetworkDelay.of(clients(), port(number), number, delay));
        }
    }

    /** Takes back what {@link #delay} did. */
    public void hurry() {
        detours.forEach(NetworkDelay::close);
        detours.clear();
    }

    /** Idempotent; takes away what an earlier run left, too. */
    @Override
    public void close() {
        hurry();
        Shell outside = new Shell(List.of(), Map.of(), ANYWHERE);
        for (int number = 0; number <= Math.max(size, MOST); number++) {
            outside.run("ip", "netns", "delete", namespace(number));
        }
    }
}
