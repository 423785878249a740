package org.nakhoda.it.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * One {@code kubectl proxy}, which passes requests on by the transport that all of kubectl's commands use. These would send the
 * same token and headers each time, and at a limited rate. It has no credential of its own that is worth anything.
 */
final class KubectlProxy implements Client {
    private static final String SERVING = "Starting to serve on ";
    private static final MediaType JSON = MediaType.get("application/json");

    private final OkHttpClient http = new OkHttpClient.Builder()
            .retryOnConnectionFailure(false)
            .readTimeout(PATIENCE)
            .writeTimeout(PATIENCE)
            .build();
    private final Path log = Files.createTempFile("kubectl-proxy", ".log");
    private final Process process;
    private final String configMaps;
    private volatile String protocol;

    KubectlProxy(Target target, Path binary) throws IOException {
        log.toFile().deleteOnExit();
        ProcessBuilder proxy = new ProcessBuilder(
                binary.toString(),
                "proxy",
                "--port=0",
                "--kubeconfig=/dev/null",
                "--token=none",
                "--server=" + target.server(),
                "--certificate-authority=" + target.authority());
        // kubectl's own log never names the protocol
        proxy.environment().put("GODEBUG", "http2debug=1");
        process = proxy.redirectError(log.toFile()).start();
        String greeting = process.inputReader().readLine();
        if (greeting == null || !greeting.startsWith(SERVING)) {
            process.destroy();
            throw new IOException(binary + " proxy did not start: " + Files.readString(log));
        }
        configMaps = "http://" + greeting.substring(SERVING.length()) + "/api/v1/namespaces/" + target.namespace()
                + "/configmaps";
    }

    @Override
    public Answer send(Step step) throws IOException {
        Request request = new Request.Builder()
                .url(step.verb().equals("POST") ? configMaps : configMaps + "/" + step.name())
                .headers(Headers.of(step.headers()))
                .method(step.verb(), step.value().isEmpty() ? null : body(step))
                .build();
        try (Response response = http.newCall(request).execute()) {
            String text = response.body().string();
            if (response.code() >= 500) {
                throw new IOException(response.code() + " " + text.strip());
            }
            return new Answer(
                    response.code(),
                    protocol(),
                    Json.parse(text).at("/data/value").asString(""));
        }
    }

    private static RequestBody body(Step step) {
        ObjectNode map = Json.object();
        map.putObject("metadata").put("name", step.name());
        map.putObject("data").put("value", step.value());
        return RequestBody.create(Json.bytes(map), JSON);
    }

    /** Of the first connection; over HTTP/2 a second one is a fault anyway. */
    private String protocol() throws IOException {
        if (protocol == null) {
            protocol = Files.readString(log).contains("http2: Transport received HEADERS") ? HTTP_2 : HTTP_1;
        }
        return protocol;
    }

    @Override
    public void close() {
        http.connectionPool().evictAll();
        process.destroy();
    }
}
