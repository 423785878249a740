package org.nakhoda.config.encryption;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.config.encryption.EncryptionConfiguration.Rule;
import tools.jackson.databind.JsonNode;

/** Reads one configuration strictly, for what is misspelled would stay plain text, and collects all faults. */
final class EncryptionConfigurationReader {
    private static final String PROVIDERS = "identity, aescbc, aesgcm, secretbox and kms";
    private static final String UNIX = "unix://";
    private static final Duration KMS_TIMEOUT = Duration.ofSeconds(3);
    private static final Pattern LINE = Pattern.compile("line \\d+");

    /** A field that looks otherwise may be a secret with a slip before it, and is not quoted. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z_-]{1,20}");

    private final String source;
    private final List<String> faults = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final Map<KeyId, EncryptionKey> keys = new HashMap<>();
    private final Map<String, KmsPluginConfig> plugins = new HashMap<>();

    EncryptionConfigurationReader(String source) {
        this.source = source;
    }

    EncryptionConfiguration read(String text) {
        try {
            document(Yaml.parse(text));
        } catch (YamlException e) {
            // its message quotes the text
            Matcher line = LINE.matcher(e.getMessage());
            faults.add("not a single valid YAML document" + (line.find() ? ", see " + line.group() : ""));
        }
        if (!faults.isEmpty()) {
            throw new EncryptionException(
                    EncryptionConfiguration.SETTING + " (" + source + ") is invalid: " + String.join("; ", faults));
        }
        return new EncryptionConfiguration(source, rules, keys, plugins);
    }

    private void document(JsonNode root) {
        onlyFields(root, "the top level", "apiVersion", "kind", "resources");
        constant(root, "apiVersion", "apiserver.config.k8s.io/v1");
        constant(root, "kind", "EncryptionConfiguration");
        each(root.path("resources"), "resources", this::entry);
    }

    private void entry(JsonNode entry, String path) {
        onlyFields(entry, path, "resources", "providers");
        List<Optional<KeyId>> firstKeys = new ArrayList<>();
        each(entry.path("providers"), path + ".providers", (provider, at) -> firstKeys.add(provider(provider, at)));
        Optional<KeyId> writing = firstKeys.isEmpty() ? Optional.empty() : firstKeys.get(0);
        each(entry.path("resources"), path + ".resources", (name, at) -> ResourcePattern.parse(text(name))
                .ifPresentOrElse(
                        pattern -> rule(new Rule(pattern, writing), at),
                        () -> fault(
                                at, "must be lowercase, such as secrets, deployments.apps, '*.apps', '*.' or '*.*'")));
    }

    private void rule(Rule rule, String path) {
        ResourcePattern pattern = rule.resources();
        Optional<ResourcePattern> earlier = rules.stream()
                .map(Rule::resources)
                .filter(other -> other.covers(pattern.resource(), pattern.group()))
                .findFirst();
        if (pattern.group().equals("events.k8s.io")) {
            fault(path, "these are stored in the core group; use events");
        } else if (pattern.group().equals("extensions")) {
            fault(path, "the group extensions was removed; use the resource's current group");
        } else if (earlier.isEmpty()) {
            rules.add(rule);
        } else if (earlier.get().wildcard()) {
            fault(path, pattern + " has no effect after " + earlier.get() + "; move it before that or remove it");
        }
    }

    /** @return its first key */
    private Optional<KeyId> provider(JsonNode entry, String path) {
        String field = entry.isObject() && entry.size() == 1
                ? entry.propertyNames().iterator().next()
                : "";
        JsonNode settings = entry.path(field);
        String at = path + "." + field;
        Optional<EncryptionProviderType> provider = EncryptionProviderType.named(field);
        List<EncryptionKey> found = new ArrayList<>();
        if (provider.isPresent()) {
            onlyFields(settings, at, "keys");
            each(settings.path("keys"), at + ".keys", (key, keyAt) -> key(provider.get(), key, keyAt)
                    .ifPresent(found::add));
        } else if (field.equals(KmsPluginConfig.PROVIDER)) {
            return Optional.of(plugin(settings, at).key(""));
        } else if (!field.equals("identity")) {
            fault(path, "must have exactly one of " + PROVIDERS);
        } else if (!settings.isObject() || !settings.isEmpty()) {
            fault(at, "must be identity: {}");
        }
        found.forEach(key -> keys.put(key.id(), key));
        return found.stream().findFirst().map(EncryptionKey::id);
    }

    private KmsPluginConfig plugin(JsonNode kms, String path) {
        onlyFields(kms, path, "apiVersion", "name", "endpoint", "timeout");
        if (!text(kms.path("apiVersion")).equals("v2")) {
            fault(path + ".apiVersion", "must be v2; KMS v1 is not supported");
        }
        String endpoint = text(kms.path("endpoint"));
        if (!endpoint.startsWith(UNIX + "/")) {
            fault(path + ".endpoint", "must be the plugin's socket, such as unix:///run/kms.sock");
        }
        Optional<Duration> timeout =
                kms.has("timeout") ? positive(text(kms.path("timeout"))) : Optional.of(KMS_TIMEOUT);
        if (timeout.isEmpty()) {
            fault(path + ".timeout", "must be a positive duration, such as 3s");
        }
        KmsPluginConfig plugin =
                new KmsPluginConfig(name(kms, path), endpoint.replaceFirst(UNIX, ""), timeout.orElse(KMS_TIMEOUT));
        if (!plugins.computeIfAbsent(plugin.name(), name -> plugin).equals(plugin)) {
            fault(path + ".name", "another plugin has this name; names must be unique");
        }
        return plugin;
    }

    private static Optional<Duration> positive(String text) {
        try {
            return Optional.of(DurationFormatParser.parse(text)).filter(duration -> duration.toNanos() > 0);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private String name(JsonNode named, String path) {
        String name = text(named.path("name"));
        if (name.isEmpty()) {
            fault(path + ".name", "must be a non-empty string");
        }
        return name;
    }

    private Optional<EncryptionKey> key(EncryptionProviderType provider, JsonNode key, String path) {
        onlyFields(key, path, "name", "secret");
        String name = name(key, path);
        String remedy = "; generate one with `head -c 32 /dev/urandom | base64`";
        byte[] secret;
        try {
            secret = Base64.getDecoder().decode(text(key.path("secret")).strip());
        } catch (IllegalArgumentException e) {
            fault(path + ".secret", "is not valid base64" + remedy);
            return Optional.empty();
        }
        if (!provider.keyBytes().contains(secret.length)) {
            String lengths = provider.keyBytes().stream().map(String::valueOf).collect(Collectors.joining(" or "));
            fault(path + ".secret", "has " + secret.length + " bytes instead of " + lengths + remedy);
            return Optional.empty();
        }
        return Optional.of(new EncryptionKey(provider, name, secret));
    }

    private void each(JsonNode list, String path, BiConsumer<JsonNode, String> reader) {
        if (!list.isArray() || list.isEmpty()) {
            fault(path, "must be a list with at least one entry");
            return;
        }
        for (int i = 0; i < list.size(); i++) {
            reader.accept(list.get(i), path + "[" + i + "]");
        }
    }

    private void onlyFields(JsonNode object, String path, String... known) {
        for (String field : object.propertyNames()) {
            if (!List.of(known).contains(field)) {
                String which = WORD.matcher(field).matches() ? "the field " + field : "a field";
                fault(path, which + " is unknown; supported fields: " + String.join(", ", known));
            }
        }
    }

    private void constant(JsonNode object, String field, String value) {
        if (!text(object.path(field)).equals(value)) {
            fault(field, "must be " + value);
        }
    }

    private static String text(JsonNode node) {
        return node.isString() ? node.stringValue() : "";
    }

    private void fault(String path, String remedy) {
        faults.add(path + ": " + remedy);
    }
}
