package org.nakhoda.config.encryption;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * How documents, backups and masters name a key without giving it away.
 *
 * @param provider as the configuration calls it, such as {@code aesgcm}
 * @param fingerprint tells two secrets of the same name apart; for {@code kms} it is the plugin's own id of its key
 */
public record KeyId(String provider, String name, String fingerprint) implements Comparable<KeyId> {
    /**
     * @param text of {@link #text}
     * @throws IllegalArgumentException if it is none
     */
    public static KeyId parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("a key ID consists of a provider, a name and a fingerprint");
        }
        return new KeyId(
                parts[0],
                URLDecoder.decode(parts[1], StandardCharsets.UTF_8),
                URLDecoder.decode(parts[2], StandardCharsets.UTF_8));
    }

    /** {@code provider:name:fingerprint}, in ASCII that needs no escapes in JSON. */
    public String text() {
        return provider + ":" + URLEncoder.encode(name, StandardCharsets.UTF_8) + ":"
                + URLEncoder.encode(fingerprint, StandardCharsets.UTF_8);
    }

    /** For messages. */
    public static String inWords(Collection<KeyId> keys) {
        return keys.stream().sorted().map(KeyId::toString).collect(Collectors.joining(" and "));
    }

    @Override
    public int compareTo(KeyId other) {
        return text().compareTo(other.text());
    }

    @Override
    public String toString() {
        return "the " + provider + " key \"" + name + "\" (" + fingerprint + ")";
    }
}
