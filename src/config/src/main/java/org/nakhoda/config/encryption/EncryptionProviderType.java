package org.nakhoda.config.encryption;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The providers whose keys stand in the configuration. */
public enum EncryptionProviderType {
    AESCBC(16, 24, 32),
    AESGCM(16, 24, 32),
    SECRETBOX(32);

    private final List<Integer> keyBytes;

    EncryptionProviderType(Integer... keyBytes) {
        this.keyBytes = List.of(keyBytes);
    }

    static Optional<EncryptionProviderType> named(String field) {
        return Arrays.stream(values()).filter(it -> it.field().equals(field)).findFirst();
    }

    String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The lengths that a secret may have. */
    List<Integer> keyBytes() {
        return keyBytes;
    }
}
