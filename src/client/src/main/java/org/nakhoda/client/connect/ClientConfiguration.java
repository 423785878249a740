package org.nakhoda.client.connect;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.OAuthTokenProvider;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.metrics.RestClientMetrics;

/**
 * The address of an API server, the CA to trust and the client's credentials. Nothing is taken from the surroundings (environment variables,
 * {@code ~/.kube/config}) unless asked for.
 */
public final class ClientConfiguration {
    private static final Path IN_CLUSTER = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private final Config config;
    private final Optional<ApiServerSelector> servers;
    private final ClientCertificateReloader identity;

    private ClientConfiguration(Config config) {
        this(
                config,
                Optional.empty(),
                config.getClientCertFile() == null
                        ? new ClientCertificateReloader()
                        : ClientCertificateReloader.watching(Path.of(config.getClientCertFile())));
    }

    private ClientConfiguration(
            Config config, Optional<ApiServerSelector> servers, ClientCertificateReloader identity) {
        this.config = config;
        this.servers = servers;
        this.identity = identity;
    }

    /** By client certificate. All files are PEM; the key is not encrypted. */
    public static ClientConfiguration byCertificate(URI server, Path ca, Path certificate, Path key) {
        return new ClientConfiguration(lasting(new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.toString())
                        .withCaCertFile(ca.toString())
                        .withClientCertFile(certificate.toString())
                        .withClientKeyFile(key.toString())
                        .withClientKeyAlgo(PrivateKeyAlgorithmDetector.of(key)))
                .build());
    }

    /** By bearer token, which is asked for again for every request. */
    public static ClientConfiguration byToken(URI server, Path ca, OAuthTokenProvider token) {
        return new ClientConfiguration(lasting(new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.toString())
                        .withCaCertFile(ca.toString())
                        .withOauthTokenProvider(token))
                .build());
    }

    /** As the current context of a kubeconfig file says. */
    public static ClientConfiguration byKubeconfig(Path kubeconfig) {
        Config read = Config.fromKubeconfig(kubeconfig.toFile());
        if (read.getCurrentContext() == null) {
            throw new IllegalArgumentException(kubeconfig + " has no current context");
        }
        ConfigBuilder config = new ConfigBuilder(read);
        if (read.getClientKeyFile() != null) {
            config.withClientKeyAlgo(PrivateKeyAlgorithmDetector.of(Path.of(read.getClientKeyFile())));
        } else if (read.getClientKeyData() != null) {
            byte[] pem = Base64.getMimeDecoder().decode(read.getClientKeyData());
            config.withClientKeyAlgo(PrivateKeyAlgorithmDetector.ofPem(new String(pem, StandardCharsets.US_ASCII)));
        }
        return new ClientConfiguration(lasting(config).build());
    }

    /**
     * As the service account of the pod that this process runs in, with the token file read again as it is renewed.
     *
     * @param environment of the process
     * @return empty if this is not a pod
     */
    public static Optional<ClientConfiguration> inCluster(Map<String, String> environment) {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.get("KUBERNETES_SERVICE_PORT");
        Path token = IN_CLUSTER.resolve("token");
        if (host == null || port == null || !Files.isReadable(token)) {
            return Optional.empty();
        }
        String literal = host.contains(":") ? "[" + host + "]" : host;
        return Optional.of(byToken(
                URI.create("https://" + literal + ":" + port), IN_CLUSTER.resolve("ca.crt"), () -> read(token)));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * The settings of a component's connection. Retrying is left to the work queues, which know what is worth it;
     * watches are plain HTTP answers, each with a connection of its own.
     */
    private static ConfigBuilder lasting(ConfigBuilder builder) {
        // Java's client does not ping: over HTTP/2 all requests would wait on one connection that has fallen silent
        builder.withHttp2Disable(true);
        return builder.withOnlyHttpWatches(true)
                .withWatchList(false)
                .withRequestRetryBackoffLimit(0)
                .withWatchReconnectInterval(200)
                .withWatchReconnectLimit(-1)
                .withConnectionTimeout(5_000)
                .withRequestTimeout(30_000);
    }

    /** With the same trust and credential, at another server. */
    public ClientConfiguration at(URI server) {
        return new ClientConfiguration(
                new ConfigBuilder(config).withMasterUrl(server.toString()).build(), servers, identity);
    }

    /** The same server with the same trust, as someone else. */
    public ClientConfiguration withToken(OAuthTokenProvider token) {
        Config other = new ConfigBuilder(config)
                .withClientCertFile(null)
                .withClientCertData(null)
                .withClientKeyFile(null)
                .withClientKeyData(null)
                .withOauthToken(null)
                .withOauthTokenProvider(token)
                .build();
        return new ClientConfiguration(other, servers, new ClientCertificateReloader());
    }

    /** The same, for a client that calls itself {@code component}: that is its name as a manager of fields. */
    public ClientConfiguration named(String component) {
        return new ClientConfiguration(
                new ConfigBuilder(config).withUserAgent(component).build(), servers, identity);
    }

    /**
     * The same, for a client that goes on at another server of the cluster when its own does not answer. The certificates of all
     * are checked by the same authority.
     *
     * @param servers whose configured one is this connection's; clients that share them move together
     * @param identity tells when the files of the client's certificate have changed
     */
    public ClientConfiguration withServers(ApiServerSelector servers, ClientCertificateReloader identity) {
        return new ClientConfiguration(config, Optional.of(servers), identity);
    }

    /** The same, for a client whose certificate stays as it is. */
    public ClientConfiguration withServers(ApiServerSelector servers) {
        return withServers(servers, identity);
    }

    /** The CA's certificates in PEM, by which the server's certificate is checked; empty if it is the platform's. */
    public Optional<String> certificateAuthority() {
        if (config.getCaCertFile() != null) {
            return Optional.of(read(Path.of(config.getCaCertFile())));
        }
        return Optional.ofNullable(config.getCaCertData())
                .map(data -> new String(Base64.getMimeDecoder().decode(data), StandardCharsets.US_ASCII));
    }

    /** A new client with its own connections; the caller closes it. */
    public KubernetesClient open() {
        return open(Optional.empty());
    }

    /** The same, for a client whose requests are counted. */
    public KubernetesClient open(RestClientMetrics metrics) {
        return open(Optional.of(metrics));
    }

    private KubernetesClient open(Optional<RestClientMetrics> metrics) {
        ApiServerSelector known = servers.orElseGet(this::single);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(
                        new FailoverHttpClientFactory(known, identity, () -> SSLUtils.sslContext(config), metrics))
                .withKubernetesSerialization(ClientSerialization.lean())
                .build();
    }

    /** There is no other server to go on at, but the certificate may be renewed. */
    private ApiServerSelector single() {
        return new ApiServerSelector(URI.create(config.getMasterUrl()), InstantSource.system());
    }
}
