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

/**
 * Where an API server is, whom to trust and who one is. Nothing is taken from the surroundings (environment variables,
 * {@code ~/.kube/config}) unless asked for.
 */
public final class Connection {
    private static final Path IN_CLUSTER = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private final Config config;
    private final Optional<ApiServers> servers;
    private final ClientIdentity identity;

    private Connection(Config config) {
        this(
                config,
                Optional.empty(),
                config.getClientCertFile() == null
                        ? new ClientIdentity()
                        : ClientIdentity.watching(Path.of(config.getClientCertFile())));
    }

    private Connection(Config config, Optional<ApiServers> servers, ClientIdentity identity) {
        this.config = config;
        this.servers = servers;
        this.identity = identity;
    }

    /** By client certificate. All files are PEM; the key is not encrypted. */
    public static Connection byCertificate(URI server, Path ca, Path certificate, Path key) {
        return new Connection(lasting(new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.toString())
                        .withCaCertFile(ca.toString())
                        .withClientCertFile(certificate.toString())
                        .withClientKeyFile(key.toString())
                        .withClientKeyAlgo(KeyAlgorithm.of(key)))
                .build());
    }

    /** By bearer token, which is asked for again for every request. */
    public static Connection byToken(URI server, Path ca, OAuthTokenProvider token) {
        return new Connection(lasting(new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.toString())
                        .withCaCertFile(ca.toString())
                        .withOauthTokenProvider(token))
                .build());
    }

    /** As the current context of a kubeconfig file says. */
    public static Connection byKubeconfig(Path kubeconfig) {
        Config read = Config.fromKubeconfig(kubeconfig.toFile());
        if (read.getCurrentContext() == null) {
            throw new IllegalArgumentException(kubeconfig + " has no current context");
        }
        ConfigBuilder config = new ConfigBuilder(read);
        if (read.getClientKeyFile() != null) {
            config.withClientKeyAlgo(KeyAlgorithm.of(Path.of(read.getClientKeyFile())));
        } else if (read.getClientKeyData() != null) {
            byte[] pem = Base64.getMimeDecoder().decode(read.getClientKeyData());
            config.withClientKeyAlgo(KeyAlgorithm.ofPem(new String(pem, StandardCharsets.US_ASCII)));
        }
        return new Connection(lasting(config).build());
    }

    /**
     * As the service account of the pod that this process runs in, with the token file read again as it is renewed.
     *
     * @param environment of the process
     * @return empty if this is not a pod
     */
    public static Optional<Connection> inCluster(Map<String, String> environment) {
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
    public Connection at(URI server) {
        return new Connection(
                new ConfigBuilder(config).withMasterUrl(server.toString()).build(), servers, identity);
    }

    /** The same server with the same trust, as someone else. */
    public Connection withToken(OAuthTokenProvider token) {
        Config other = new ConfigBuilder(config)
                .withClientCertFile(null)
                .withClientCertData(null)
                .withClientKeyFile(null)
                .withClientKeyData(null)
                .withOauthToken(null)
                .withOauthTokenProvider(token)
                .build();
        return new Connection(other, servers, new ClientIdentity());
    }

    /** The same, for a client that calls itself {@code component}: that is its name as a manager of fields. */
    public Connection named(String component) {
        return new Connection(new ConfigBuilder(config).withUserAgent(component).build(), servers, identity);
    }

    /**
     * The same, for a client that goes on at another server of the cluster when its own does not answer. The certificates of all
     * are checked by the same authority.
     *
     * @param servers whose configured one is this connection's; clients that share them move together
     * @param identity tells when the files of the client's certificate have changed
     */
    public Connection withServers(ApiServers servers, ClientIdentity identity) {
        return new Connection(config, Optional.of(servers), identity);
    }

    /** The same, for a client whose certificate stays as it is. */
    public Connection withServers(ApiServers servers) {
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
        ApiServers known = servers.orElseGet(this::single);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new MovingHttpClientFactory(known, identity, () -> SSLUtils.sslContext(config)))
                .withKubernetesSerialization(Serialization.lean())
                .build();
    }

    /** There is no other server to go on at, but the certificate may be renewed. */
    private ApiServers single() {
        return new ApiServers(URI.create(config.getMasterUrl()), InstantSource.system());
    }
}
