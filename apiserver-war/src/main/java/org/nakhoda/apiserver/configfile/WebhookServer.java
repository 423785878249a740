package org.nakhoda.apiserver.configfile;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;

/** A webhook that a kubeconfig describes. */
public record WebhookServer(URI uri, HttpClient client, Authorization authorization) {
    /** The current value of the header; empty for none. */
    public interface Authorization {
        String header() throws IOException;
    }

    /** @throws IOException if the token file cannot be read */
    public HttpRequest post(byte[] json, Duration timeout) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofByteArray(json));
        String header = authorization.header();
        if (!header.isEmpty()) {
            request.header("Authorization", header);
        }
        return request.build();
    }
}
