package org.nakhoda.it.runtimes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/**
 * An HTTP proxy with a password, behind which all names below {@code .registry.test} are one registry; nothing else resolves them. A
 * process of its own, for it lives in the node's network: {@code WebProxy ADDRESS PORT_OF_THE_REGISTRY FILE}. While the file is there,
 * tunnels wait.
 */
public final class WebProxy {
    static final int PORT = 3128;
    static final String LOGIN = "node:it's";

    private WebProxy() {}

    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server = new ServerSocket(PORT, 50, InetAddress.getByName(arguments[0]))) {
            while (!server.isClosed()) {
                Socket client = server.accept();
                new Thread(() -> serve(client, Integer.parseInt(arguments[1]), Path.of(arguments[2]))).start();
            }
        }
    }

    private static void serve(Socket client, int registryPort, Path hold) {
        try (client) {
            List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (!head.contains("Proxy-Authorization: Basic "
                            + Base64.getEncoder().encodeToString(LOGIN.getBytes(ISO_8859_1)))
                    || !head.get(0).matches("CONNECT \\w+\\.registry\\.test:443 .*")) {
                client.getOutputStream().write("HTTP/1.1 403 Forbidden\r\n\r\n".getBytes(ISO_8859_1));
                return;
            }
            while (Files.exists(hold)) {
                Thread.sleep(50);
            }
            try (Socket registry = new Socket(client.getLocalAddress(), registryPort)) {
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
                new Thread(() -> pass(registry, client)).start();
                pass(client, registry);
            }
        } catch (IOException | InterruptedException e) {
            System.err.println(e);
        }
    }

    private static void pass(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // the other direction has ended
        }
    }
}
