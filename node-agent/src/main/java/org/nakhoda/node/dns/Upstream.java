package org.nakhoda.node.dns;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nakhoda.api.net.IpAddress;

/** The name servers of the host, asked for names that are not the cluster's. */
final class Upstream {
    private static final int PORT = 53;
    private static final int LARGEST = 65535;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Servers servers;

    /** Whom to ask now, the first one first. */
    interface Servers {
        List<InetSocketAddress> now() throws IOException;
    }

    Upstream(Servers servers) {
        this.servers = servers;
    }

    /**
     * The {@code nameserver} lines of a file, which is read for each query, for a host may change its network. Our own address is
     * left out, so that no query goes in circles.
     */
    static Upstream fromResolvConf(Path file, String ownAddress) {
        return new Upstream(() -> {
            List<InetSocketAddress> servers = new ArrayList<>();
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] words = line.strip().split("\\s+", -1);
                if (words.length >= 2
                        && words[0].equals("nameserver")
                        && !words[1].equals(ownAddress)
                        && IpAddress.tryParse(words[1].replaceFirst("%.*", "")).isPresent()) {
                    servers.add(new InetSocketAddress(InetAddress.getByName(words[1]), PORT));
                }
            }
            return servers;
        });
    }

    /**
     * Passes a query on as it came and hands back the answer as it came.
     *
     * @param whole ask by TCP if the answer does not fit into a datagram; else that is left to who asks
     * @throws IOException if no server answers
     */
    byte[] ask(byte[] query, boolean whole) throws IOException {
        IOException last = new IOException("the host has no name server");
        for (InetSocketAddress server : servers.now()) {
            try {
                byte[] answer = askByDatagram(query, server);
                return whole && truncated(answer) ? askByConnection(query, server) : answer;
            } catch (SocketTimeoutException e) {
                last = new IOException("no answer from " + server, e);
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    private static boolean truncated(byte[] answer) {
        return answer.length > 2 && (answer[2] & 2) != 0;
    }

    private static byte[] askByDatagram(byte[] query, InetSocketAddress server) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.connect(server);
            socket.send(new DatagramPacket(query, query.length));
            byte[] buffer = new byte[LARGEST];
            DatagramPacket answer = new DatagramPacket(buffer, buffer.length);
            do {
                socket.receive(answer);
            } while (answer.getLength() < 2 || buffer[0] != query[0] || buffer[1] != query[1]);
            return Arrays.copyOf(buffer, answer.getLength());
        }
    }

    private static byte[] askByConnection(byte[] query, InetSocketAddress server) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.connect(server, (int) PATIENCE.toMillis());
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeShort(query.length);
            out.write(query);
            out.flush();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return answer;
        }
    }
}
