package org.nakhoda.dist.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.host.join.JoinApiClient;

class RevocationApiTest {
    private static final String STORED = RevocationKind.PATH + "/serial-abc";
    private static final Instant FIRST_EXPIRY = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant NOT_AFTER = Instant.parse("2035-01-01T00:00:00Z");

    @Test
    void revokingAgainExtendsTheRevocationToTheCertificatesExpiryAndKeepsItsReason(@TempDir Path directory)
            throws Exception {
        try (StubHttpsServer server = new StubHttpsServer(directory)) {
            server.says("POST " + RevocationKind.PATH, 409, StubHttpsServer.status("already exists"))
                    .says(
                            "GET " + STORED,
                            200,
                            Revocation.ofSerial("abc", Optional.of(FIRST_EXPIRY), "lost")
                                    .toString())
                    .says("PUT " + STORED, 200, "{}");
            RevocationApi api = new RevocationApi(JoinApiClient.asAdministrator(server.uri(), server.pki()));

            api.revoke(Revocation.ofSerial("abc", Optional.empty(), ""));
            api.revoke(Revocation.ofSerial("abc", Optional.of(FIRST_EXPIRY), ""));
            api.revoke(Revocation.ofSerial("abc", Optional.of(NOT_AFTER), ""));

            assertThat(server.asked())
                    .filteredOn(asked -> asked.what().equals("PUT " + STORED))
                    .map(asked -> Revocation.read(Json.parse(asked.body())))
                    .containsExactly(new Revocation("abc", "", "lost", null, NOT_AFTER));
        }
    }
}
