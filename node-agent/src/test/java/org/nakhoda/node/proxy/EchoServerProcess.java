package org.nakhoda.node.proxy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A pod's process, on its own in a network namespace: tells each client, by TCP and UDP, who answers and whom it sees. */
final class EchoServerProcess {
    private EchoServerProcess() {}

    /** @param arguments name and port */
    public static void main(String[] arguments) throws IOException {
        String name = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        DatagramSocket datagrams = new DatagramSocket(port);
        ServerSocket connections = new ServerSocket(port);
        Thread udp = new Thread(() -> answerDatagrams(name, datagrams));
        udp.setDaemon(true);
        udp.start();
        System.out.println("ready");
        while (true) {
            try (Socket client = connections.accept()) {
                client.getOutputStream().write(greeting(name, client.getInetAddress()));
            }
        }
    }

    private static void answerDatagrams(String name, DatagramSocket socket) {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[64], 64);
                socket.receive(packet);
                byte[] answer = greeting(name, packet.getAddress());
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] greeting(String name, InetAddress client) {
        return (name + " sees " + client.getHostAddress() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
