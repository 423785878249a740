package org.nakhoda.it.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.it.cluster.Eventually;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An API server that runs, asked as the user of a kubeconfig file. */
final class LiveServer implements ComparedServer, AutoCloseable {
    static final String APPLY = "application/apply-patch+yaml";
    static final String MERGE = "application/merge-patch+json";
    /** Who applied the objects that stand. */
    static final String MANAGER = "first";

    private static final Map<String, String> JUDGED_BY_THE_SERVER =
            Map.of("APIService", "Available", "CustomResourceDefinition", "Established");
    private static final int NO_ANSWER = 599;
    private static final int PATIENCE = 20;

    private final KubernetesClient client;

    LiveServer(Path kubeconfig) {
        this.client = ClientConfiguration.byKubeconfig(kubeconfig).open();
        // every claim would get the class that a new cluster has here
        ask(ComparisonRequest.of("", "", "", "", "DELETE", "/apis/storage.k8s.io/v1/storageclasses/standard"));
        // pods are admitted only with their service account, which controllers make, and those may not run
        ComparisonRequest account = ComparisonRequest.of(
                "", "", "", "", "POST", "/api/v1/namespaces/" + Sample.NAMESPACE + "/serviceaccounts");
        ask(account.with(
                Json.parse("{\"apiVersion\":\"v1\",\"kind\":\"ServiceAccount\",\"metadata\":{\"name\":\"default\"}}")));
    }

    @Override
    public void make(Sample sample) {
        remove(sample);
        ComparisonRequest apply = sample.about("", "", "", "PATCH", "?force=true&fieldManager=" + MANAGER);
        NormalizedResponse answer = ask(apply.with(APPLY, sample.object()));
        if (!answer.isAccepted()) {
            throw new IllegalStateException(sample.kind() + " can't be made: " + answer);
        }
        String condition = JUDGED_BY_THE_SERVER.get(sample.kind());
        if (condition != null) {
            awaitCondition(sample, condition);
        }
    }

    /** A server judges some kinds itself, a moment after they are made. */
    private void awaitCondition(Sample sample, String condition) {
        ComparisonRequest state = sample.about("", "", "", "GET", "");
        Eventually.eventually(() -> {
            JsonNode conditions = body(send(state)).path("status").path("conditions");
            assertThat(conditions.valueStream().map(one -> one.path("type").asString()))
                    .as("conditions of " + sample.kind())
                    .contains(condition);
        });
    }

    @Override
    public void remove(Sample sample) {
        NormalizedResponse answer =
                ask(sample.about("", "", "", "DELETE", "?gracePeriodSeconds=0&propagationPolicy=Background"));
        if (answer.code() == 404) {
            return;
        }
        ask(sample.about("", "", "", "PATCH", "").with(MERGE, "{\"metadata\":{\"finalizers\":null}}"));
        if (sample.type().subresources().contains("finalize")) {
            ObjectNode free = sample.object().deepCopy();
            free.putObject("spec").putArray("finalizers");
            ask(sample.about("", "", "", "PUT", "/finalize").with(free));
        }
    }

    @Override
    public NormalizedResponse ask(ComparisonRequest question) {
        HttpResponse<byte[]> response;
        try {
            response = send(question);
        } catch (CompletionException e) {
            // Kubernetes ends the connection when its handler fails
            return new NormalizedResponse(
                    NO_ANSWER, new TreeMap<>(), e.getCause().toString());
        }
        return NormalizedResponse.of(question, response.code(), warnings(response), body(response));
    }

    /** Several may stand in one header. */
    private static int warnings(HttpResponse<byte[]> response) {
        return String.join(" ", response.headers("Warning")).split("299 ", -1).length - 1;
    }

    private HttpResponse<byte[]> send(ComparisonRequest question) {
        HttpRequest.Builder request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(URI.create(client.getMasterUrl().toString()).resolve(question.uri()));
        question.headers().forEach(request::setHeader);
        byte[] body = question.contentType().equals(ProtobufDecoder.MEDIA_TYPE)
                ? ProtobufEncoder.encode((ObjectNode) Json.parse(question.body()))
                : question.body().getBytes(StandardCharsets.UTF_8);
        if (body.length > 0) {
            request.method(question.method(), question.contentType(), new ByteArrayInputStream(body), body.length);
        } else if (!question.method().equals("GET")) {
            request.method(question.method(), ComparisonRequest.JSON, "");
        }
        return client.getHttpClient()
                .sendAsync(request.build(), byte[].class)
                .orTimeout(PATIENCE, TimeUnit.SECONDS)
                .join();
    }

    private static JsonNode body(HttpResponse<byte[]> response) {
        String type = response.header("Content-Type");
        String text = new String(response.body(), StandardCharsets.UTF_8);
        try {
            if (type != null && type.startsWith(ProtobufDecoder.MEDIA_TYPE)) {
                return ProtobufDecoder.decode(response.body());
            }
            return type != null && type.contains("yaml")
                    ? Yaml.parse(text)
                    : Json.mapper().readTree(text);
        } catch (ApiException | JacksonException e) {
            return Json.mapper().valueToTree(text);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
