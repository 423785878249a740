package org.nakhoda.apiserver.configfile;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.extension.client.ExtensionClient;

/**
 * Reads the kubeconfig of a webhook: the cluster and the user of its current context. Faults quote neither the URL nor
 * a credential, for a master that cannot start tells everybody why.
 */
public final class WebhookKubeconfig {
    private static final List<String> OF_CLUSTER = List.of(
            "server",
            "certificate-authority",
            "certificate-authority-data",
            "insecure-skip-tls-verify",
            "tls-server-name",
            "disable-compression",
            "extensions");
    private static final List<String> OF_USER = List.of(
            "client-certificate",
            "client-certificate-data",
            "client-key",
            "client-key-data",
            "token",
            "tokenFile",
            "username",
            "password",
            "extensions");

    private final Path file;

    private WebhookKubeconfig(Path file) {
        this.file = file;
    }

    /** @return empty, or of no use, if there were faults */
    public static Optional<WebhookServer> read(Path file, Executor executor, Consumer<String> faults) {
        return ConfigFileField.read(file, faults)
                .flatMap(config -> new WebhookKubeconfig(file).server(config, executor));
    }

    private Optional<WebhookServer> server(ConfigFileField config, Executor executor) {
        return named(config, "context", config.get("current-context")).flatMap(context -> {
            ConfigFileField name = context.get("user");
            Optional<ConfigFileField> user = name.text().isEmpty() ? Optional.empty() : named(config, "user", name);
            user.ifPresent(found -> found.only(OF_USER));
            Optional<KeyManager> identity = user.flatMap(this::identity);
            Optional<WebhookServer.Authorization> authorization = user.flatMap(this::authorization);
            return named(config, "cluster", context.get("cluster")).flatMap(cluster -> {
                cluster.only(OF_CLUSTER);
                Optional<URI> uri = uri(cluster.get("server"), authorization.isPresent());
                return client(cluster, identity, executor)
                        .flatMap(
                                client -> uri.map(at -> new WebhookServer(at, client, authorization.orElse(() -> ""))));
            });
        });
    }

    private static Optional<ConfigFileField> named(ConfigFileField config, String kind, ConfigFileField reference) {
        String name = reference.text();
        for (ConfigFileField entry : config.get(kind + "s").items()) {
            if (entry.get("name").text().equals(name)) {
                return Optional.of(entry.get(kind));
            }
        }
        reference.fault("\"" + name + "\" must be the name of one of the " + kind + "s");
        return Optional.empty();
    }

    private static Optional<URI> uri(ConfigFileField server, boolean withSecret) {
        try {
            URI uri = HttpRequest.newBuilder(new URI(server.text())).build().uri();
            if (withSecret && !uri.getScheme().equalsIgnoreCase("https")) {
                server.fault("must start with https:// if the user has a token or a password");
            }
            return Optional.of(uri);
        } catch (URISyntaxException | IllegalArgumentException e) {
            server.fault("must be a URL such as https://webhook.example.org/path");
            return Optional.empty();
        }
    }

    private Optional<HttpClient> client(ConfigFileField cluster, Optional<KeyManager> identity, Executor executor) {
        ExtensionClient.Peer peer = new ExtensionClient.Peer(
                cluster.get("tls-server-name").text(),
                new String(content(cluster, "certificate-authority"), StandardCharsets.UTF_8),
                identity,
                cluster.get("insecure-skip-tls-verify").flag(false));
        try {
            return Optional.of(new ExtensionClient(executor, ExtensionClient.CONNECT_TIMEOUT).client(peer));
        } catch (ApiException e) {
            cluster.fault("certificate-authority must be PEM certificates, and tls-server-name a host name");
            return Optional.empty();
        }
    }

    private Optional<KeyManager> identity(ConfigFileField user) {
        byte[] certificate = content(user, "client-certificate");
        byte[] key = content(user, "client-key");
        if (certificate.length == 0 && key.length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(WebhookClientCertificate.of(certificate, key));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            user.fault("client-certificate and client-key must be a certificate and its RSA or EC key in PEM");
            return Optional.empty();
        }
    }

    /** A token's file is read for each call: somebody else renews it. */
    private Optional<WebhookServer.Authorization> authorization(ConfigFileField user) {
        ConfigFileField tokenFile = user.get("tokenFile");
        if (contentOfFile(tokenFile).length > 0) {
            Path renewed = file.resolveSibling(tokenFile.text());
            return Optional.of(() -> "Bearer " + Files.readString(renewed).strip());
        }
        String token = user.get("token").text().strip();
        if (!token.isEmpty()) {
            return Optional.of(() -> "Bearer " + token);
        }
        String name = user.get("username").text();
        byte[] pair = (name + ":" + user.get("password").text()).getBytes(StandardCharsets.UTF_8);
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(() -> "Basic " + Base64.getEncoder().encodeToString(pair));
    }

    /** What stands in {@code NAME-data}, or else in the file that {@code NAME} names. */
    private byte[] content(ConfigFileField owner, String name) {
        ConfigFileField data = owner.get(name + "-data");
        String encoded = data.text().replaceAll("\\s", "");
        if (encoded.isEmpty()) {
            return contentOfFile(owner.get(name));
        }
        try {
            return Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException e) {
            data.fault("must be base64");
            return new byte[0];
        }
    }

    private byte[] contentOfFile(ConfigFileField field) {
        String name = field.text();
        if (!name.isEmpty()) {
            try {
                byte[] content = Files.readAllBytes(file.resolveSibling(name));
                if (content.length > 0) {
                    return content;
                }
                field.fault("the file is empty");
            } catch (IOException e) {
                field.fault(ConfigFileField.unreadable(e));
            }
        }
        return new byte[0];
    }
}
