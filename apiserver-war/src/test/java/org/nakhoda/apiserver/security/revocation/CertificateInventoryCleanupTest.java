package org.nakhoda.apiserver.security.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.revocation.IssuedCertificate;

class CertificateInventoryCleanupTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @Test
    void a_node_that_renews_all_the_time_displaces_only_its_own_oldest_entries() {
        List<IssuedCertificate> inventory = new ArrayList<>();
        for (int age = 0; age < 1000; age++) {
            inventory.add(entry("system:node:w", age));
        }
        List<IssuedCertificate> oldest = List.copyOf(inventory.subList(CertificateInventoryCleanup.MAX_PER_USER, 1000));
        inventory.add(entry("system:node:other", 2000));
        inventory.add(entry("system:node:w", 3000).usedBy("w", "kubelet-client"));

        assertThat(CertificateInventoryCleanup.surplus(inventory, NOW)).isEqualTo(oldest);
    }

    @Test
    void a_join_token_that_invents_node_names_displaces_no_user() {
        List<IssuedCertificate> inventory = new ArrayList<>(List.of(entry("jane", 1_000_000)));
        for (int age = 0; age < CertificateInventoryCleanup.MAX_OF_NODES + 10; age++) {
            inventory.add(entry("system:node:" + age, age));
        }

        assertThat(CertificateInventoryCleanup.surplus(inventory, NOW))
                .hasSize(10)
                .noneMatch(entry -> entry.user().equals("jane"));
    }

    private static IssuedCertificate entry(String user, int ageSeconds) {
        return new IssuedCertificate(
                Integer.toHexString(ageSeconds),
                user,
                List.of(),
                NOW.minusSeconds(ageSeconds),
                NOW.plusSeconds(1),
                "",
                "",
                "",
                false);
    }
}
