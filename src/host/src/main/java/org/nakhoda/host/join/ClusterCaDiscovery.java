package org.nakhoda.host.join;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.nakhoda.host.UserErrorException;

/**
 * Obtains and verifies the CA of an API server of which only the address and the CA's hash are known. A first connection sends nothing and
 * only looks at the certificates that the server shows; if the authority among them has the hash, every later connection trusts it and
 * nobody else.
 */
public final class ClusterCaDiscovery {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final URI server;
    private final InstantSource clock;

    public ClusterCaDiscovery(URI server, InstantSource clock) {
        this.server = server;
        this.clock = clock;
    }

    /** @return trusts the authority with this hash alone; nothing secret was sent for it */
    SSLContext trust(CaCertHash expected) throws UserErrorException, GeneralSecurityException, IOException {
        return trusting(authority(expected));
    }

    /** @return the authority with this hash, of which the server has shown a certificate that is good today */
    public X509Certificate authority(CaCertHash expected) throws UserErrorException, GeneralSecurityException {
        List<X509Certificate> shown = shown();
        Optional<X509Certificate> authority = shown.stream()
                .filter(certificate -> CaCertHash.of(certificate).equals(expected))
                .findFirst();
        if (authority.isEmpty()) {
            String found = shown.stream()
                    .filter(certificate -> certificate.getBasicConstraints() >= 0)
                    .map(certificate -> CaCertHash.of(certificate).toString())
                    .findFirst()
                    .orElse("none");
            throw new UserErrorException("the server at " + server + " belongs to a different cluster: --ca-hash is "
                    + expected + ", but the server's CA is " + found
                    + ". Nothing was sent to it. Check the address; if it is correct, create a new join"
                    + " command with `nakhoda token` on a master");
        }
        if (authority.get().getBasicConstraints() < 0) {
            throw new UserErrorException(
                    "--ca-hash matches a server certificate, not a CA certificate; copy the whole command"
                            + " that `nakhoda token` prints");
        }
        requireName(shown.get(0));
        requireTime(shown.get(0));
        return authority.get();
    }

    /** A connection that trusts the authority would be refused for this, too, in words that name no clock. */
    private void requireTime(X509Certificate certificate) throws UserErrorException {
        Instant now = clock.instant();
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(begin) || now.isAfter(end)) {
            throw new UserErrorException("this machine's time is " + now.truncatedTo(ChronoUnit.SECONDS)
                    + ", but the certificate of the server at " + server + " is valid from " + begin + " to " + end
                    + "; correct this machine's clock, or restart the master if its certificate has expired");
        }
    }

    private void requireName(X509Certificate certificate) throws UserErrorException, CertificateParsingException {
        List<String> names = new ArrayList<>();
        var stated = certificate.getSubjectAlternativeNames();
        for (List<?> entry : stated == null ? List.<List<?>>of() : stated) {
            names.add(entry.get(1).toString());
        }
        if (!names.contains(server.getHost())) {
            throw new UserErrorException("the certificate of the server at " + server + " is not valid for the name "
                    + server.getHost() + "; use one of these: " + String.join(", ", names));
        }
    }

    private List<X509Certificate> shown() throws UserErrorException, GeneralSecurityException {
        Recorder recorder = new Recorder();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {recorder}, null);
        try (Socket plain = connect();
                SSLSocket socket = (SSLSocket)
                        context.getSocketFactory().createSocket(plain, server.getHost(), server.getPort(), true)) {
            socket.startHandshake();
        } catch (IOException e) {
            throw new UserErrorException("the server at " + server + " is not an API server (" + e.getMessage()
                    + "); use the address and port that `nakhoda token` prints");
        }
        List<X509Certificate> chain = recorder.chain.get();
        if (chain.isEmpty()) {
            throw new UserErrorException(
                    "the server at " + server + " presents no certificate and is not an API server");
        }
        return chain;
    }

    private Socket connect() throws UserErrorException {
        try {
            Socket socket = new Socket();
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), (int) LIMIT.toMillis());
            socket.setSoTimeout((int) LIMIT.toMillis());
            return socket;
        } catch (UnknownHostException e) {
            throw new UserErrorException("cannot resolve the host name " + server.getHost()
                    + "; use an IP address, or add the name to DNS or /etc/hosts");
        } catch (IOException e) {
            throw new UserErrorException("cannot connect to " + server + " (" + e.getMessage()
                    + "); check that the master is running (`nakhoda status`) and that the firewall allows" + " port "
                    + server.getPort());
        }
    }

    /** No client certificate; trusts this authority alone. */
    public static SSLContext trusting(X509Certificate authority) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority);
        TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }

    /** Takes down what a server shows. Lets any server pass, and so is for a connection on which nothing is sent. */
    private static final class Recorder extends X509ExtendedTrustManager {
        private final AtomicReference<List<X509Certificate>> chain = new AtomicReference<>(List.of());

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String type) {
            chain.set(Arrays.asList(shown.clone()));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String type, Socket socket) {
            checkServerTrusted(shown, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String type, SSLEngine engine) {
            checkServerTrusted(shown, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String type) throws CertificateException {
            throw new CertificateException("client certificates are not verified here");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String type, Socket socket)
                throws CertificateException {
            throw new CertificateException("client certificates are not verified here");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String type, SSLEngine engine)
                throws CertificateException {
            throw new CertificateException("client certificates are not verified here");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
