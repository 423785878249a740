package org.nakhoda.dist.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.dist.status.ReadinessWaiter.Observation;

@Timeout(60)
class MasterReadinessTest {
    private static final String READY = "GET /readyz";

    @TempDir
    Path directory;

    private StubHttpsServer server;

    @BeforeEach
    void start() throws Exception {
        server = new StubHttpsServer(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aMasterTellsWhatItWaitsForUntilItIsReady() throws Exception {
        server.says(READY, 503, StubHttpsServer.status("the API server is starting"))
                .says(READY, 500, "[+]ping ok\n[-]store failed: reason withheld\nreadyz check failed\n")
                .says(READY, 200, "ok");
        MasterReadiness master = new MasterReadiness(new LauncherApiClient(server.uri(), server.pki()), false);

        assertThat(master.now()).isEqualTo(Observation.waiting("the API server is starting"));
        assertThat(master.now()).isEqualTo(Observation.waiting("failing checks: store"));
        assertThat(master.now()).isEqualTo(Observation.READY);
    }

    @Test
    void statusAndDoctorShowWhyAMasterIsNotReady() {
        String report = "[+]ping ok\n[-]store failed: FATAL: password authentication failed\nreadyz check failed\n";

        assertThat(MasterReadiness.health(new LauncherApiClient.Response(500, report)))
                .isEqualTo("not ready: store failed: FATAL: password authentication failed");
        assertThat(MasterReadiness.health(new LauncherApiClient.Response(0, "")))
                .isEqualTo("not ready");
        assertThat(MasterReadiness.health(new LauncherApiClient.Response(200, "ok")))
                .isEqualTo("ok");
    }

    @Test
    void oneOfSeveralRemindsOfTheOthers() throws Exception {
        server.says(READY, 503, StubHttpsServer.status("the API server is starting"));

        assertThat(new MasterReadiness(new LauncherApiClient(server.uri(), server.pki()), true).now())
                .satisfies(sight -> assertThat(sight.lacks()).contains("a majority of the masters"));
    }

    @Test
    void whatItSaysNeedsARepairIsNotWaitedFor() throws Exception {
        server.says(READY, 503, """
            {"kind": "Status", "message": "the key is empty", "details": {"causes": [{"reason": "NeedsRepair"}]}}\
            """);

        assertThat(new MasterReadiness(new LauncherApiClient(server.uri(), server.pki()), false).now())
                .isEqualTo(Observation.broken("the key is empty"));
    }
}
