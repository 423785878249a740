package org.nakhoda.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.jaxrs.JerseyRuntime;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestDataDirectory;
import org.nakhoda.config.settings.Settings;

/** A master that finds no database waits for one, as long as it takes. */
@Timeout(120)
class DatabaseWaitTest {
    private final ApiServerLifecycle master = new ApiServerLifecycle();
    private Path data;

    @BeforeEach
    void makeFolder() throws Exception {
        data = TestDataDirectory.make();
    }

    @AfterEach
    void stop() {
        master.stop();

        TestDataDirectory.delete(data);
    }

    @Test
    void it_says_what_keeps_it_from_starting_and_starts_once_that_is_mended() throws Exception {
        Path inTheWay = Files.createFile(data.resolve("postgres"));
        TestClient client = new TestClient(master::handle);

        master.start(Settings.of(TestDataDirectory.settings(data)), Optional.empty(), JerseyRuntime::new);

        awaitMessage(client, data.resolve("postgres").toString());

        Files.delete(inTheWay);

        while (master.server() == null) {
            Thread.sleep(20);
        }
        client.get("/version").expect(200);
    }

    private static void awaitMessage(TestClient client, String part) throws InterruptedException {
        while (true) {
            var answer = client.get("/readyz");
            assertThat(answer.status()).isEqualTo(503);
            if (answer.text().contains(part)) {
                return;
            }
            Thread.sleep(20);
        }
    }
}
