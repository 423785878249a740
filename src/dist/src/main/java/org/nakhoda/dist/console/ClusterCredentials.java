package org.nakhoda.dist.console;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.join.MasterGroupFile;
import org.nakhoda.host.pki.ClientTls;

/** Somebody's access to a cluster: where its masters are, how they are recognized, and the credential for which they give tickets. */
public final class ClusterCredentials {
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final int SERVER_FAULT = 500;

    private final Map<URI, JoinApiClient> callers = new ConcurrentHashMap<>();
    private final List<URI> known;
    private final URI shown;
    private final SSLContext own;
    private final Optional<String> token;
    private final SSLContext anonymous;

    /**
     * @param known the first is asked first
     * @param shown how a browser reaches the first
     * @param anonymous believes the same servers as {@code own}, and shows no certificate
     */
    ClusterCredentials(List<URI> known, URI shown, SSLContext own, Optional<String> token, SSLContext anonymous) {
        this.known = List.copyOf(known);
        this.shown = shown;
        this.own = own;
        this.token = token;
        this.anonymous = anonymous;
    }

    /** @throws UserErrorException if no master was started in that folder */
    public static ClusterCredentials asAdministrator(DataDirectoryLayout layout)
            throws UserErrorException, IOException, GeneralSecurityException {
        Settings settings = LocalMaster.settings(layout);
        List<URI> servers = new ArrayList<>(List.of(settings.apiServer()));
        MasterGroupFile.of(layout).apiServers().forEach((name, server) -> {
            if (!name.equals(settings.nodeName())) {
                servers.add(server);
            }
        });
        return new ClusterCredentials(
                servers,
                settings.apiAddress().equals("0.0.0.0") ? settings.apiServerForOthers() : settings.apiServer(),
                ClientTls.ofAdministrator(layout.pki()),
                Optional.empty(),
                trusting(Pem.certificate(Files.readString(layout.pki().resolve("ca.crt")))));
    }

    private static SSLContext trusting(Certificate authority) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        return anonymous(trust.getTrustManagers());
    }

    private static SSLContext anonymous(TrustManager[] trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], trust, null);
        return context;
    }

    /** @throws UserErrorException if it is no kubeconfig of a cluster that speaks TLS */
    public static ClusterCredentials byKubeconfig(Path file)
            throws UserErrorException, IOException, GeneralSecurityException {
        if (!Files.isReadable(file)) {
            throw new UserErrorException("--kubeconfig " + file + ": the file does not exist or is not readable");
        }
        Config config;
        URI server;
        try (KubernetesClient client = ClientConfiguration.byKubeconfig(file).open()) {
            config = client.getConfiguration();
            server = URI.create(config.getMasterUrl());
        } catch (RuntimeException e) {
            throw new UserErrorException("--kubeconfig " + file + ": invalid kubeconfig: "
                    + (e.getCause() == null ? e : e.getCause()).getMessage());
        }
        if (!"https".equals(server.getScheme())
                || server.getHost() == null
                || server.getPath().length() > 1) {
            throw new UserErrorException("--kubeconfig " + file + ": the server " + server
                    + " is not a master URL of the form https://HOST:PORT");
        }
        URI root = URI.create("https://" + server.getRawAuthority());
        return new ClusterCredentials(
                List.of(root),
                root,
                SSLUtils.sslContext(config),
                Optional.ofNullable(config.getOauthToken()).or(() -> Optional.ofNullable(config.getAutoOAuthToken())),
                anonymous(SSLUtils.trustManagers(config)));
    }

    /** At the port of the first master that gives a ticket. */
    public String link() throws UserErrorException, InterruptedException {
        Ticket ticket = ticket();
        return ticket.link(ticket.server().equals(known.get(0)) ? shown : ticket.server());
    }

    /** At another address that leads to the masters. */
    public String link(URI address) throws UserErrorException, InterruptedException {
        return ticket().link(address);
    }

    private record Ticket(URI server, String secret) {
        String link(URI address) {
            return address + "/console/#/login?ticket=" + secret;
        }
    }

    private Ticket ticket() throws UserErrorException, InterruptedException {
        List<String> troubles = new ArrayList<>();
        for (URI server : known) {
            try {
                JoinApiClient.Response response =
                        calls(server).callAgain("POST", "/console/api/tickets", Optional.of(Json.object()), LIMIT);
                String secret = response.json()
                        .map(json -> json.path("ticket").asString(""))
                        .orElse("");
                if (response.ok() && !secret.isEmpty()) {
                    return new Ticket(server, secret);
                }
                if (response.code() < SERVER_FAULT) {
                    throw new UserErrorException(
                            server + " did not issue a console login ticket: " + response.message());
                }
                troubles.add(server + ": " + response.message());
            } catch (IOException e) {
                troubles.add(server + ": " + (e.getMessage() == null ? "cannot be reached" : e.getMessage()));
            }
        }
        throw new UserErrorException("no master responds; check that one is running with `nakhoda status`\n  "
                + String.join("\n  ", troubles));
    }

    /** Those that were known from the start. */
    List<URI> masters() {
        return known;
    }

    /** Those that one of them tells of. */
    List<URI> mastersKnownTo(URI server) throws IOException, InterruptedException {
        return calls(server).get("/console/api/masters", LIMIT).json().stream()
                .flatMap(json -> json.path("servers").valueStream())
                .map(url -> URI.create(url.asString()))
                .toList();
    }

    private JoinApiClient calls(URI server) {
        return callers.computeIfAbsent(server, key -> new JoinApiClient(server, own, token));
    }

    SSLContext anonymous() {
        return anonymous;
    }
}
