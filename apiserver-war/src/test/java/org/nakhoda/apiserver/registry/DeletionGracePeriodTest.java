package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** A timestamp that is not RFC 3339 would make every list of pods unreadable for Go clients, in all namespaces. */
class DeletionGracePeriodTest {
    @ParameterizedTest
    @ValueSource(longs = {1_000_000_000_000L, Long.MAX_VALUE})
    void a_huge_grace_period_gives_a_deletion_timestamp_with_a_four_digit_year(long seconds) {
        TestClient admin = SharedApiServer.admin();
        String pods = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/pods";
        admin.post(
                        pods,
                        "{metadata: {name: p}, spec: {nodeName: elsewhere, terminationGracePeriodSeconds: " + seconds
                                + ", containers: [{name: c, image: i}]}}")
                .expect(201);

        for (String query : new String[] {"", "&gracePeriodSeconds=" + seconds}) {
            assertThat(admin.delete(pods + "/p?dryRun=All" + query)
                            .expect(200)
                            .at("/metadata/deletionTimestamp")
                            .asString())
                    .matches("\\d{4}-.*Z");
        }
        admin.delete(pods + "/p?gracePeriodSeconds=0").expect(200);
    }
}
