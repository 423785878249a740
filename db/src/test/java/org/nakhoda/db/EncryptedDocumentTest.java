package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.SampleKeys.NEW;
import static org.nakhoda.db.SampleKeys.provider;
import static org.nakhoda.db.SampleKeys.secret;
import static org.nakhoda.db.SampleKeys.secrets;
import static org.nakhoda.db.SampleObjects.key;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.db.encryption.DocumentEncryption;

/** The stored form of one document. */
class EncryptedDocumentTest {
    private static final byte[] JSON =
            "{\"data\":\"a message that is longer than one half of a block\"}".getBytes(StandardCharsets.UTF_8);

    /** The messages were made by OpenSSL (aescbc) and libsodium. */
    @ParameterizedTest
    @CsvSource({
        "aescbc, AAECAwQFBgcICQoLDA0OD1DL3xg3qu5zQDRJMZgvAR4ofmsHq/LQvs9n+s5Oet+7fCg4Xs5z47BoOiOsZRk3UYhzXNdqfXACb4/s2A0sOKI=",
        "aesgcm, AAECAwQFBgcICQoLEf+QT3CxpE9h+nPnAbZ7OZ+LmhD0B+ilxg/JyZ9E803fGEeO90s5f5q2URLfIxnveKub8qE6TEWcBH36y6yRw0irsfCaXfwqtXjw+g==",
        "secretbox, AAECAwQFBgcICQoLDA0ODxAREhMUFRYXfguTWayKKmsYoG9nKXp+exaABAcIzXVabYPTgG/FJ+mP7FhFE0zKd0k1YLuvx1Dv8XYrJtDoDz7/nLCcb11B3ifEw/HjL9LgGczmMQ=="
    })
    void whatAnotherImplementationEncryptedOpens(String provider, String message) {
        String stored = "\"enc:v1:" + provider + ":k:902bde22be1f7b8f:" + message + "\"";
        DocumentEncryption encryption = new DocumentEncryption(secrets(provider(provider, "k")));

        assertThat(encryption.decrypt(secret("a"), stored.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(JSON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
    void itIsAnotherJsonStringEachTimeWhateverTheKeyIsCalled(String provider) {
        DocumentEncryption encryption = new DocumentEncryption(secrets(provider(provider, "k: \"\\ü")));

        byte[] stored = encryption.encrypt(secret("a"), JSON);

        assertThat(Json.parse(stored).isString()).isTrue();
        assertThat(stored).isNotEqualTo(encryption.encrypt(secret("a"), JSON));
        assertThat(encryption.decrypt(secret("a"), stored)).isEqualTo(JSON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aesgcm", "secretbox"})
    void oneThatIsChangedOrCutOffAnywhereIsRefused(String provider) {
        DocumentEncryption encryption = new DocumentEncryption(secrets(provider(provider, "k")));
        byte[] stored = encryption.encrypt(secret("a"), JSON);

        // base64 ends with bits that say nothing
        for (int at = "\"enc:v1:".length(); at < stored.length - 4; at++) {
            byte[] changed = stored.clone();
            changed[at] ^= 1;
            byte[] cut = Arrays.copyOf(stored, at + 1);
            cut[at] = '"';
            for (byte[] damaged : List.of(changed, cut)) {
                assertThatThrownBy(() -> encryption.decrypt(secret("a"), damaged))
                        .isInstanceOf(EncryptionException.class);
            }
        }
    }

    @Test
    void aesgcmDoesNotOpenUnderAnotherName() {
        DocumentEncryption encryption = new DocumentEncryption(secrets(NEW));
        byte[] stored = encryption.encrypt(secret("a"), JSON);

        assertThatThrownBy(() -> encryption.decrypt(secret("b"), stored)).hasMessageContaining("secrets/default/b");
    }

    @Test
    void whatIsNotEncryptedIsNotEvenCopied() {
        assertThat(DocumentEncryption.NONE.encrypt(secret("a"), JSON)).isSameAs(JSON);
        assertThat(new DocumentEncryption(secrets(NEW)).encrypt(key("a"), JSON)).isSameAs(JSON);
    }
}
