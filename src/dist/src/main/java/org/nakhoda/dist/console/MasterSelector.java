package org.nakhoda.dist.console;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which master the browser's connections are led to: the same one for as long as it is ready, or no other is. */
final class MasterSelector {
    private static final Logger LOG = LoggerFactory.getLogger(MasterSelector.class);
    private static final int PATIENCE_MILLIS = 3_000;
    private static final int HTTPS = 443;

    private final ClusterAccess access;

    /** The present one first. */
    private final AtomicReference<List<URI>> masters;

    /** @param plain closing it never waits, as closing {@code tls} may for a master that is silent */
    record Line(URI master, Socket plain, Socket tls) {}

    MasterSelector(ClusterAccess access) {
        this.access = access;
        this.masters = new AtomicReference<>(access.masters());
    }

    /** Without any credential. */
    Line connect() throws IOException {
        List<String> troubles = new ArrayList<>();
        for (URI master : masters.get()) {
            try {
                Line line = connect(master);
                line.tls().setSoTimeout(0);
                if (!troubles.isEmpty()) {
                    choose(master);
                }
                return line;
            } catch (IOException e) {
                troubles.add(master + ": " + e.getMessage());
            }
        }
        throw new IOException("no master responds: " + String.join("; ", troubles));
    }

    private Line connect(URI master) throws IOException {
        int port = master.getPort() < 0 ? HTTPS : master.getPort();
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(master.getHost(), port), PATIENCE_MILLIS);
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            plain.setSoTimeout(PATIENCE_MILLIS);
            SSLSocket tls =
                    (SSLSocket) access.anonymous().getSocketFactory().createSocket(plain, master.getHost(), port, true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            return new Line(master, plain, tls);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private void choose(URI master) {
        masters.updateAndGet(
                all -> Stream.concat(Stream.of(master), all.stream()).distinct().toList());
    }

    /** Asks which masters there are by now. */
    void learn() throws InterruptedException {
        try {
            List<URI> told = access.mastersKnownTo(masters.get().get(0));
            if (!told.isEmpty()) {
                masters.updateAndGet(all -> Stream.of(all.subList(0, 1), access.masters(), told)
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
            }
        } catch (IOException e) {
            LOG.debug("Failed to list the masters: {}", e.toString());
        }
    }

    /**
     * Goes on to another if the present one is not ready. A master whose machine is lost closes no connection: only this finds it out.
     *
     * @return the one to be at; empty if there is no choice, or none is ready
     */
    Optional<URI> reconsider() {
        List<URI> all = masters.get();
        // to leave the present one ends its terminals: one slow answer is no reason for that
        Optional<URI> ready = all.size() < 2
                ? Optional.empty()
                : Stream.concat(all.stream().limit(1), all.stream())
                        .filter(this::isReady)
                        .findFirst();
        ready.ifPresent(this::choose);
        return ready;
    }

    private boolean isReady(URI master) {
        try {
            Line line = connect(master);
            try (Socket plain = line.plain()) {
                new HttpHead("GET /readyz HTTP/1.1", List.of(Map.entry("Host", master.getAuthority())))
                        .write(line.tls().getOutputStream());
                return HttpHead.read(new BufferedInputStream(line.tls().getInputStream()))
                        .word(1)
                        .equals("200");
            }
        } catch (IOException e) {
            return false;
        }
    }
}
