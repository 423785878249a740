package org.nakhoda.config.encryption;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.config.settings.Settings;

/**
 * The file of {@code encryption-provider-config}. The first entry that covers a resource counts, and the first key of its first
 * provider writes. Every key reads, in whichever entry it stands.
 */
public final class EncryptionConfiguration {
    /** Nothing is encrypted. */
    public static final EncryptionConfiguration NONE = new EncryptionConfiguration("", List.of(), Map.of(), Map.of());

    static final String SETTING = "encryption-provider-config";

    private final String source;
    private final List<Rule> rules;
    private final Map<KeyId, EncryptionKey> keys;
    private final Map<String, KmsPluginConfig> plugins;

    /** @param key that writes; empty for {@code identity} */
    record Rule(ResourcePattern resources, Optional<KeyId> key) {}

    EncryptionConfiguration(
            String source, List<Rule> rules, Map<KeyId, EncryptionKey> keys, Map<String, KmsPluginConfig> plugins) {
        this.source = source;
        this.rules = List.copyOf(rules);
        this.keys = Map.copyOf(keys);
        this.plugins = Map.copyOf(plugins);
    }

    /** @throws EncryptionException if a file is named that cannot be used */
    public static EncryptionConfiguration of(Settings settings) {
        return settings.encryptionProviderConfig()
                .map(EncryptionConfiguration::read)
                .orElse(NONE);
    }

    private static EncryptionConfiguration read(Path file) {
        try {
            return parse(Files.readString(file), file.toString());
        } catch (IOException e) {
            throw new EncryptionException(SETTING + " (" + file + ") cannot be read ("
                    + e.getClass().getSimpleName() + "): it must be a text file that this user can read");
        }
    }

    /**
     * @param text YAML or JSON
     * @param source where it is from, for messages
     * @throws EncryptionException with all its faults
     */
    public static EncryptionConfiguration parse(String text, String source) {
        return new EncryptionConfigurationReader(source).read(text);
    }

    /** The same, where each plugin that writes has said with which key: the file does not know that. */
    public EncryptionConfiguration withKmsKeys(Function<KmsPluginConfig, KeyId> current) {
        List<Rule> known = new ArrayList<>();
        for (Rule rule : rules) {
            known.add(new Rule(
                    rule.resources(),
                    rule.key().flatMap(this::plugin).map(current).or(rule::key)));
        }
        return new EncryptionConfiguration(source, known, keys, plugins);
    }

    /** The plugin to ask for a key; empty if it is none of a plugin that is configured. */
    public Optional<KmsPluginConfig> plugin(KeyId id) {
        return id.provider().equals(KmsPluginConfig.PROVIDER)
                ? Optional.ofNullable(plugins.get(id.name()))
                : Optional.empty();
    }

    /** Empty if the resource is stored as plain text. */
    public Optional<KeyId> writing(GroupResource resource) {
        for (int i = 0; i < rules.size(); i++) {
            if (rules.get(i).resources().covers(resource.resource(), resource.group())) {
                return rules.get(i).key();
            }
        }
        return Optional.empty();
    }

    /** All keys that write some resource. */
    public Set<KeyId> writingKeys() {
        return rules.stream().flatMap(rule -> rule.key().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Two configurations for which this is equal write alike; empty if nothing is encrypted. */
    public String writingRules() {
        if (writingKeys().isEmpty()) {
            return "";
        }
        return rules.stream()
                .map(rule ->
                        rule.resources() + "=" + rule.key().map(KeyId::text).orElse("identity"))
                .collect(Collectors.joining(" "));
    }

    /** Those whose secrets stand in the file. */
    public Set<KeyId> keys() {
        return keys.keySet();
    }

    /** @throws EncryptionException if it is not here */
    public EncryptionKey key(KeyId id) {
        if (!keys.containsKey(id)) {
            require(Set.of(id), "a stored document");
        }
        return keys.get(id);
    }

    /**
     * @param what needs these keys, such as "the backup"
     * @throws EncryptionException if one is not here
     */
    public void require(Set<KeyId> needed, String what) {
        lack(needed, what).ifPresent(message -> {
            throw new EncryptionException(message);
        });
    }

    /** Which of these keys are not here and what to do, in words; empty if all are. */
    public Optional<String> lack(Set<KeyId> needed, String what) {
        List<KeyId> missing = needed.stream()
                .filter(id -> !keys.containsKey(id) && plugin(id).isEmpty())
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(what + " needs " + KeyId.inWords(missing) + ", but " + remedy(missing));
    }

    private String remedy(List<KeyId> missing) {
        if (source.isEmpty()) {
            return SETTING + " is not set: specify the cluster's EncryptionConfiguration with --" + SETTING;
        }
        String file = SETTING + " (" + source + ")";
        return missing.stream().allMatch(this::hasNamesake)
                ? file + " has a different secret under that name: restore the previous secret, and give"
                        + " the new one a new name"
                : file + " has no such key: add it after the existing keys";
    }

    private boolean hasNamesake(KeyId id) {
        return keys().stream()
                .anyMatch(here ->
                        here.provider().equals(id.provider()) && here.name().equals(id.name()));
    }
}
