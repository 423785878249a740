package org.nakhoda.node.image;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.nakhoda.node.cri.v1.AuthConfig;
import tools.jackson.databind.JsonNode;

/** Logins by what they are for, as in Docker's configuration: a host whose parts may have {@code *} in them, its port, a path's beginning. */
final class DockerKeyring {
    private final List<Map.Entry<String, RegistryCredential>> entries = new ArrayList<>();

    /** @throws IllegalArgumentException if an entry's "auth" is no base64 of USER:PASSWORD */
    void add(JsonNode auths, Function<AuthConfig, RegistryCredential> login) {
        for (Map.Entry<String, JsonNode> entry : auths.properties()) {
            AuthConfig auth = auth(entry.getValue());
            // Docker leaves an empty entry where a helper of its own has the password
            if (!auth.equals(AuthConfig.getDefaultInstance())) {
                entries.add(Map.entry(plain(entry.getKey()), login.apply(auth)));
            }
        }
    }

    private static AuthConfig auth(JsonNode given) {
        AuthConfig.Builder auth = AuthConfig.newBuilder()
                .setUsername(given.path("username").asString(""))
                .setPassword(given.path("password").asString(""))
                .setIdentityToken(given.path("identitytoken").asString(""))
                .setRegistryToken(given.path("registrytoken").asString(""));
        String joined = given.path("auth").asString("").replaceAll("\\s", "");
        if (!joined.isEmpty()) {
            String[] parts = new String(Base64.getDecoder().decode(joined), StandardCharsets.UTF_8).split(":", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("auth is not USER:PASSWORD");
            }
            auth.setUsername(parts[0]).setPassword(parts[1]);
        }
        return auth.build();
    }

    /** The most specific first. */
    List<RegistryCredential> lookUp(String image) {
        String repository = ImageReferences.repository(image);
        return entries.stream()
                .filter(entry -> covers(entry.getKey(), repository))
                .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Without what URLs of registries have beside the images' names. */
    private static String plain(String key) {
        return key.replaceFirst("^https?://", "")
                .replaceFirst("^([^/]*)/v[12](/|$)", "$1/")
                .replaceFirst("^([^/]*)/$", "$1")
                .replaceFirst("^index\\.docker\\.io(/|$)", "docker.io$1");
    }

    static boolean covers(String key, String repository) {
        String[] wanted = plain(key).split("/", 2);
        String[] given = plain(repository).split("/", 2);
        return hostMatches(wanted[0], given[0])
                && (wanted.length == 1 || (given.length == 2 && given[1].startsWith(wanted[1])));
    }

    /** A star matches no dot and no colon. Patterns come from tenants' Secrets, so this is not a regular expression, which could backtrack for years. */
    private static boolean hostMatches(String pattern, String host) {
        String[] patterns = pattern.split("[.:]", -1);
        String[] labels = host.split("[.:]", -1);
        return pattern.replaceAll("[^.:]", "").equals(host.replaceAll("[^.:]", ""))
                && IntStream.range(0, labels.length).allMatch(i -> labelMatches(patterns[i], labels[i]));
    }

    private static boolean labelMatches(String pattern, String label) {
        String[] literals = pattern.split("\\*", -1);
        if (literals.length == 1) {
            return pattern.equals(label);
        }
        int end = literals[0].length();
        for (int i = 1; i < literals.length - 1; i++) {
            int start = label.indexOf(literals[i], end);
            if (start < 0) {
                return false;
            }
            end = start + literals[i].length();
        }
        String last = literals[literals.length - 1];
        return label.startsWith(literals[0]) && label.endsWith(last) && end <= label.length() - last.length();
    }
}
