package org.nakhoda.apiserver.transport.servlet;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.FreePorts;

/** The loading of classes in a real Payara Micro. */
class PayaraClassLoadingTest {
    @Test
    void areLookedForWhileTheServerClosesTheirFiles(@TempDir Path directory) throws Exception {
        int port = FreePorts.on("127.0.0.1");
        try (PayaraProcess payara =
                new PayaraProcess(directory, port, ClassLoadingServlet.class, PayaraJarScanWorkaround.class)) {
            payara.awaitReady();
            URI search = URI.create("http://127.0.0.1:" + port + ClassLoadingServlet.PATH);

            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(search).build(), BodyHandlers.ofString());

            assertThat(answer.body()).isEqualTo(ClassLoadingServlet.NOTHING_WRONG);
        }
    }
}
