package org.nakhoda.node.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import tools.jackson.databind.JsonNode;

/**
 * One entry of the kubelet's CredentialProviderConfig.
 *
 * @param command the program and its arguments
 * @param token there if the program is given a token of the pod's service account
 */
record CredentialProviderConfig(
        String name,
        List<String> matchImages,
        Duration cacheDuration,
        String apiVersion,
        List<String> command,
        Map<String, String> environment,
        Optional<Token> token) {
    private static final String GROUP = "credentialprovider.kubelet.k8s.io/";
    private static final Set<String> VERSIONS = Set.of(GROUP + "v1", GROUP + "v1beta1", GROUP + "v1alpha1");

    /** @param cachedByToken whether an answer holds for that token only, and not for the whole account */
    record Token(
            String audience,
            boolean cachedByToken,
            boolean required,
            List<String> requiredAnnotations,
            List<String> optionalAnnotations) {}

    boolean matches(String image) {
        return matchImages.stream()
                .anyMatch(pattern -> DockerKeyring.covers(pattern, ImageReferences.repository(image)));
    }

    /**
     * @param config a file, or a folder of them
     * @throws IOException naming every fault at once
     */
    static List<CredentialProviderConfig> read(Path config, Path programs) throws IOException {
        List<String> faults = new ArrayList<>();
        Map<String, CredentialProviderConfig> providers = new LinkedHashMap<>();
        for (Path file : files(config)) {
            JsonNode tree;
            try {
                tree = Yaml.parse(Files.readString(file));
            } catch (IOException | YamlException e) {
                faults.add("cannot read " + file + ": " + e);
                continue;
            }
            if (!tree.path("kind").asString("").equals("CredentialProviderConfig")
                    || tree.path("providers").isEmpty()) {
                faults.add(file + " is not a CredentialProviderConfig with providers");
            }
            for (JsonNode entry : tree.path("providers")) {
                String name = entry.path("name").asString("");
                Consumer<String> fault = text -> faults.add(file + ": provider \"" + name + "\": " + text);
                if (providers.put(name, of(name, entry, programs, fault)) != null) {
                    fault.accept("name: is a duplicate");
                }
            }
        }
        if (!faults.isEmpty()) {
            throw new IOException("image-credential-provider-config: " + String.join("; ", faults));
        }
        return List.copyOf(providers.values());
    }

    private static List<Path> files(Path config) throws IOException {
        if (!Files.isDirectory(config)) {
            return List.of(config);
        }
        try (Stream<Path> files = Files.list(config)) {
            return files.filter(file -> file.toString().matches(".*\\.(json|ya?ml)"))
                    .sorted()
                    .toList();
        }
    }

    private static CredentialProviderConfig of(String name, JsonNode entry, Path programs, Consumer<String> fault) {
        if (!name.matches("[^/ ]+")
                || !Files.isRegularFile(programs.resolve(name))
                || !Files.isExecutable(programs.resolve(name))) {
            fault.accept("name: is not an executable in " + programs);
        }
        if (entry.path("matchImages").isEmpty()) {
            fault.accept("matchImages: is missing");
        }
        String apiVersion = entry.path("apiVersion").asString("");
        if (!VERSIONS.contains(apiVersion)) {
            fault.accept("apiVersion: must be " + GROUP + "v1");
        }
        Optional<Duration> cached = duration(entry.path("defaultCacheDuration"));
        if (cached.isEmpty()) {
            fault.accept("defaultCacheDuration: is not a duration, such as 10m");
        }
        List<String> command = new ArrayList<>(List.of(programs.resolve(name).toString()));
        command.addAll(texts(entry.path("args")));
        Map<String, String> environment = new LinkedHashMap<>();
        entry.path("env")
                .forEach(one -> environment.put(
                        one.path("name").asString(""), one.path("value").asString("")));
        if (environment.keySet().stream().anyMatch(variable -> !variable.matches("[^=]+"))) {
            fault.accept("env: a variable has an invalid name");
        }
        return new CredentialProviderConfig(
                name,
                texts(entry.path("matchImages")),
                cached.orElse(Duration.ZERO),
                apiVersion,
                command,
                environment,
                entry.hasNonNull("tokenAttributes")
                        ? Optional.of(token(entry.get("tokenAttributes"), fault))
                        : Optional.empty());
    }

    private static Token token(JsonNode given, Consumer<String> fault) {
        String audience = given.path("serviceAccountTokenAudience").asString("");
        String cacheType = given.path("cacheType").asString("");
        if (audience.isEmpty()
                || !Set.of("Token", "ServiceAccount").contains(cacheType)
                || !given.path("requireServiceAccount").isBoolean()) {
            fault.accept(
                    "tokenAttributes: needs serviceAccountTokenAudience, requireServiceAccount, and the cacheType Token or ServiceAccount");
        }
        return new Token(
                audience,
                cacheType.equals("Token"),
                given.path("requireServiceAccount").asBoolean(false),
                texts(given.path("requiredServiceAccountAnnotationKeys")),
                texts(given.path("optionalServiceAccountAnnotationKeys")));
    }

    static Optional<Duration> duration(JsonNode text) {
        try {
            return Optional.of(Duration.ofMillis(
                            DurationFormatParser.parse(text.asString("")).toMillis()))
                    .filter(time -> !time.isNegative());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(one -> one.asString("")).toList();
    }
}
