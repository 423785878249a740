package org.nakhoda.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Where a test may later run an OpenID Connect provider, webhooks and an aggregated API. A master needs the provider's address and
 * certificate when it starts, but contacts it only when it is shown an ID token.
 *
 * @param directory has the self-signed serving certificate {@code server.crt} and its key {@code server.key}
 */
public record ExtensionAddress(Path directory, String host, int port) {
    public static final String CLIENT_ID = "nakhoda";
    public static final String GROUP_PREFIX = "sso:";

    /** Creates the serving certificate, which is also valid for the Service {@code extension} in the namespace {@code common}. */
    public static ExtensionAddress create(Path directory, String host, int port) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
                + " -keyout server.key -out server.crt -subj /CN=extension"
                + " -addext subjectAltName=DNS:extension.common.svc,IP:" + host;
        new Shell(List.of(), Map.of(), directory).run(command.split(" ")).orFail();
        return new ExtensionAddress(directory, host, port);
    }

    public String url() {
        return "https://" + host + ":" + port;
    }

    public String issuer() {
        return url() + "/oidc";
    }

    public Path certificate() {
        return directory.resolve("server.crt");
    }

    /** The flags with which a master accepts the provider's ID tokens. */
    public List<String> masterFlags() {
        return List.of(
                "--oidc-issuer-url=" + issuer(),
                "--oidc-client-id=" + CLIENT_ID,
                "--oidc-ca-file=" + certificate(),
                "--oidc-username-claim=email",
                "--oidc-groups-claim=groups",
                "--oidc-groups-prefix=" + GROUP_PREFIX);
    }
}
