package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.settings.ImageSettings;

/**
 * How the cluster's own containerd reaches registries, as files. Authorities and proxy go by its environment, and so hold for mirrors and
 * the servers of tokens, too.
 *
 * @param folder has nothing but these files
 */
record RegistryHostsConfig(Path folder) {

    /** Lines for a shell; it is there only if it has any. */
    Path environment() {
        return folder.resolve("environment");
    }

    Path hosts() {
        return folder.resolve("hosts");
    }

    /** @throws IOException if the file of authorities is none */
    Map<Path, String> files(ImageSettings settings) throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        for (ImageSettings.Mirror mirror : settings.mirrors()) {
            String registry = mirror.registry().equals("*") ? "_default" : mirror.registry();
            files.merge(hosts().resolve(registry).resolve("hosts.toml"), host(mirror.url()), String::concat);
        }
        StringBuilder variables = new StringBuilder();
        if (settings.caFile().isPresent()) {
            Path authorities = folder.resolve("authorities");
            files.put(
                    authorities.resolve("all.pem"),
                    certificates(settings.caFile().get()));
            variables.append(export("SSL_CERT_DIR", authorities + ":/etc/ssl/certs:/etc/pki/tls/certs"));
        }
        settings.proxy().ifPresent(proxy -> variables
                .append(export("HTTPS_PROXY", proxy.toString()))
                .append(export("HTTP_PROXY", proxy.toString()))
                .append(export("NO_PROXY", String.join(",", settings.noProxy()))));
        if (!variables.isEmpty()) {
            files.put(environment(), variables.toString());
        }
        return files;
    }

    /** A path with the API's own {@code /v2} in it is taken as it is, as registries need that cache several others. */
    private static String host(URI url) {
        return "[host.\"" + url + "\"]\n  capabilities = [\"pull\", \"resolve\"]\n"
                + (url.getPath().matches(".*/v2/.+") ? "  override_path = true\n" : "");
    }

    private static String export(String name, String value) {
        return "export " + name + "='" + value.replace("'", "'\\''") + "'\n";
    }

    private static String certificates(Path file) throws IOException {
        try {
            StringBuilder found = new StringBuilder();
            for (Pem.Block block : Pem.blocks(Pem.text(Files.readAllBytes(file)))) {
                if (block.type().equals(Pem.CERTIFICATE)) {
                    found.append(Pem.encode(Pem.CERTIFICATE, block.certificate().getEncoded()));
                }
            }
            if (!found.isEmpty()) {
                return found.toString();
            }
        } catch (IOException | CertificateException e) {
            throw new IOException("registry-ca-file: cannot read " + file + ": " + e, e);
        }
        throw new IOException("registry-ca-file: " + file + " contains no PEM certificate");
    }
}
