package org.nakhoda.node.proxy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.host.process.HostCommand;

/**
 * A node with two pods, which answer at port 8080, and a client outside: four network namespaces with links of their own.
 * Nothing of it touches the machine's network.
 *
 * <pre>
 *   pods    10.244.0.2  fd00:244::2,  10.244.0.3  fd00:244::3
 *   node    192.0.2.10  fd00:2::10
 *   client  192.0.2.1   fd00:2::1
 * </pre>
 */
final class TestNetwork implements AutoCloseable {
    static final String NODE = "node";
    static final String CLIENT = "client";
    static final String ONE = "one";
    static final String TWO = "two";

    private final String prefix = "nkt-" + ProcessHandle.current().pid() + "-";
    private final List<Process> peers = new ArrayList<>();

    TestNetwork() throws IOException {
        for (String name : List.of(NODE, CLIENT, ONE, TWO)) {
            HostCommand.run("ip", "netns", "add", prefix + name);
            in(name, "ip", "link", "set", "lo", "up");
            // addresses are the test's own: nobody has to be asked whether they are free
            in(name, "sh", "-c", "echo 0 > /proc/sys/net/ipv6/conf/default/accept_dad");
        }
        in(NODE, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward; echo 1 > /proc/sys/net/ipv6/conf/all/forwarding");
        link(CLIENT);
        in(NODE, "ip", "address", "add", "192.0.2.10/24", "dev", CLIENT);
        in(CLIENT, "ip", "address", "add", "192.0.2.1/24", "dev", "eth0");
        in(NODE, "ip", "route", "add", "default", "via", "192.0.2.1");
        in(CLIENT, "ip", "route", "add", "default", "via", "192.0.2.10");
        in(NODE, "ip", "address", "add", "fd00:2::10/64", "dev", CLIENT);
        in(CLIENT, "ip", "address", "add", "fd00:2::1/64", "dev", "eth0");
        in(NODE, "ip", "route", "add", "default", "via", "fd00:2::1");
        in(CLIENT, "ip", "route", "add", "default", "via", "fd00:2::10");
        addPod(ONE, 2);
        addPod(TWO, 3);
    }

    private void link(String name) throws IOException {
        HostCommand.run(
                "ip",
                "link",
                "add",
                name,
                "netns",
                prefix + NODE,
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                prefix + name);
        in(NODE, "ip", "link", "set", name, "up");
        in(name, "ip", "link", "set", "eth0", "up");
    }

    private void addPod(String name, int number) throws IOException {
        link(name);
        connect(name, "10.244.0.", number, "/32");
        connect(name, "fd00:244::", number, "/128");
        Path classes = Path.of(EchoServerProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        Process peer = new ProcessBuilder(
                        "ip",
                        "netns",
                        "exec",
                        prefix + name,
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx32m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classes.toString(),
                        EchoServerProcess.class.getName(),
                        name,
                        "8080")
                .redirectErrorStream(true)
                .start();
        peers.add(peer);
        String said =
                new BufferedReader(new InputStreamReader(peer.getInputStream(), StandardCharsets.UTF_8)).readLine();
        if (!"ready".equals(said)) {
            throw new IOException("the pod " + name + " does not answer: " + said);
        }
    }

    private void connect(String pod, String prefix, int number, String whole) throws IOException {
        String gateway = prefix + 1;
        String address = prefix + number;
        in(NODE, "ip", "address", "add", gateway + whole, "dev", pod);
        in(NODE, "ip", "route", "add", address + whole, "dev", pod);
        in(pod, "ip", "address", "add", address + whole, "dev", "eth0");
        in(pod, "ip", "route", "add", gateway + whole, "dev", "eth0");
        in(pod, "ip", "route", "add", "default", "via", gateway);
    }

    /** Runs a program in a namespace. */
    String in(String name, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", prefix + name));
        all.addAll(List.of(command));
        return HostCommand.run(all.toArray(String[]::new));
    }

    void load(String script) throws IOException {
        if (!script.isEmpty()) {
            HostCommand.runWithInput(script, "ip", "netns", "exec", prefix + NODE, "nft", "-f", "-");
        }
    }

    /** What a client is told; {@code refused} if it is refused, {@code nothing} if nobody says anything. */
    String ask(String from, String protocol, String address, int port) throws IOException {
        String words = "exec 3<>/dev/" + protocol + "/" + address + "/" + port + " && echo hello >&3 && head -n 1 <&3";
        try {
            String answer = in(from, "timeout", "3", "bash", "-c", words).strip();
            return answer.isEmpty() ? "refused" : answer;
        } catch (IOException e) {
            return e.getMessage().contains("refused") ? "refused" : "nothing";
        }
    }

    @Override
    public void close() throws IOException {
        peers.forEach(Process::destroyForcibly);
        for (String name : List.of(NODE, CLIENT, ONE, TWO)) {
            HostCommand.run("ip", "netns", "delete", prefix + name);
        }
    }
}
