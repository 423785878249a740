package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncryptionKeyUsage;

/** Encryption configurations for tests, and a look at what they make of the tables. */
final class SampleKeys {
    static final GroupResource SECRETS = GroupResource.core("secrets");
    static final String IDENTITY = "identity: {}";
    static final String OLD = provider("aescbc", "old");
    static final String NEW = provider("aesgcm", "new");

    private static final String FORMS = """
            select distinct coalesce(substring(document from '^"enc:v1:[a-z]+:([a-z]+):'), 'plain') from (
                select resource, document from nakhoda.current_object
                union all select resource, document from nakhoda.event
                union all select resource, previous_document from nakhoda.event
            ) as every where resource = 'secrets' and document is not null
            """;

    private SampleKeys() {}

    static ResourceKey secret(String name) {
        return new ResourceKey(SECRETS, "default", name);
    }

    /** With one key, whose secret is 32 times the first letter of its name. */
    static String provider(String provider, String name) {
        byte[] secret = name.substring(0, 1).repeat(32).getBytes(StandardCharsets.UTF_8);
        return "%s: {keys: [{name: '%s', secret: %s}]}"
                .formatted(provider, name, Base64.getEncoder().encodeToString(secret));
    }

    static EncryptionConfiguration secrets(String... providers) {
        return EncryptionConfiguration.parse("""
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [%s]}]
                """.formatted(String.join(", ", providers)), "keys.yaml");
    }

    /** The names of the keys that Secrets have in any column; {@code plain} for none. */
    static Set<String> forms(DatabaseServer server) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(FORMS)) {
            Set<String> forms = new HashSet<>();
            while (found.next()) {
                forms.add(found.getString(1));
            }
            return forms;
        }
    }

    static void awaitRewritten(ClusterStore store, String... needed) throws Exception {
        Eventually.is(() -> {
            EncryptionKeyUsage use = store.keyStatus().use();
            assertThat(use.rewriting()).isFalse();
            assertThat(use.needed()).extracting(KeyId::name).containsExactlyInAnyOrder(needed);
        });
    }
}
