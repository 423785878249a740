package org.nakhoda.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** Requests whose text is within the body limit, and whose trees, errors or responses would be many times larger. */
class LargeObjectsTest {
    private static final String JSON = "application/json";

    private final TestClient admin = SharedApiServer.admin();
    private final String base = "/api/v1/namespaces/" + SharedApiServer.namespace();

    private TestClient.Answer send(String method, String path, String contentType, String body) {
        return admin.send(
                method, base + path, Map.of("content-type", contentType), body.getBytes(StandardCharsets.UTF_8));
    }

    private static String podWithEmptyContainers(int count) {
        return "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":[" + "{},".repeat(count - 1) + "{}]}}";
    }

    private static String message(TestClient.Answer answer, int status) {
        return answer.expect(status).path("message").asString();
    }

    @Test
    void a_body_with_too_many_values_is_rejected_in_every_format() {
        String pod = podWithEmptyContainers(210_000);

        assertThat(message(send("POST", "/pods", JSON, pod), 413)).contains("too many fields", "48 MiB");
        assertThat(message(send("POST", "/pods", "application/yaml", "#\n" + pod), 413))
                .contains("too many fields");
        assertThat(message(send("PATCH", "/pods/p?fieldManager=m", "application/apply-patch+yaml", pod), 413))
                .contains("too many fields");
    }

    @Test
    void aliases_and_copies_cannot_multiply_a_short_body() {
        String list = "[" + "{},".repeat(999) + "{}]";
        String aliases = "metadata: {name: a}\nx: &x " + list + "\ny: [" + "*x,".repeat(100) + "]";
        assertThat(message(send("POST", "/configmaps", "application/yaml", aliases), 400))
                .contains("more than 8 MiB of decoded values");

        admin.post(base + "/configmaps", "{metadata: {name: a}}").expect(201);
        String copies = "[{\"op\":\"add\",\"path\":\"/x\",\"value\":" + list + "}"
                + ",{\"op\":\"copy\",\"from\":\"/x\",\"path\":\"/x/0\"}".repeat(7) + "]";
        assertThat(message(send("PATCH", "/configmaps/a", "application/json-patch+json", copies), 413))
                .contains("too many values");
    }

    @Test
    void patches_cannot_enlarge_an_object_without_end() {
        admin.post(
                        base + "/podtemplates",
                        "{metadata: {name: t}, template: {spec: {containers: [{name: c, image: i, args: [a]}]}}}")
                .expect(201);
        String patch = "[{\"op\":\"add\",\"path\":\"/template/spec/containers/0/args/-\",\"value\":\""
                + "x".repeat(3_000_000) + "\"}]";

        send("PATCH", "/podtemplates/t", "application/json-patch+json", patch).expect(200);
        send("PATCH", "/podtemplates/t", "application/json-patch+json", patch).expect(200);

        assertThat(message(send("PATCH", "/podtemplates/t", "application/json-patch+json", patch), 413))
                .contains("limit is 8388608");
        TestClient.Answer yaml = admin.get(base + "/podtemplates", "application/yaml");
        assertThat(Json.parse(yaml.bytes()).path("items").size())
                .as("sent as JSON, which is YAML too")
                .isEqualTo(1);
        admin.delete(base + "/podtemplates/t").expect(200);
    }

    @Test
    void an_object_with_too_many_errors_gets_the_first() {
        assertThat(message(send("POST", "/pods", JSON, podWithEmptyContainers(30_000)), 422))
                .contains("too many errors", "spec.containers[0]")
                .hasSizeLessThan(1000);
    }

    @Test
    void a_hundred_unknown_fields_are_named_and_all_are_removed() {
        String fields =
                IntStream.range(0, 5000).mapToObj(i -> ",\"k" + i + "\":1").collect(Collectors.joining());

        TestClient.Answer answer = send("POST", "/configmaps", JSON, "{\"metadata\":{\"name\":\"u\"}" + fields + "}");

        assertThat(answer.expect(201).propertyNames()).containsExactlyInAnyOrder("kind", "apiVersion", "metadata");
        assertThat(answer.headers().get("Warning")).contains("k99").doesNotContain("k100");
    }

    @Test
    void indentation_does_not_multiply_a_deep_object() {
        String revisions = base.replace("/api/v1", "/apis/apps/v1") + "/controllerrevisions";
        String deep = "{\"a\":".repeat(150) + "[" + "1,".repeat(80_000) + "1]" + "}".repeat(150);
        JsonNode stored = admin.send(
                        "POST",
                        revisions,
                        Map.of("content-type", JSON),
                        ("{\"metadata\":{\"name\":\"r\"},\"revision\":1,\"data\":" + deep + "}")
                                .getBytes(StandardCharsets.UTF_8))
                .expect(201);

        byte[] yaml = admin.get(revisions + "/r", "application/yaml").bytes();

        assertThat(yaml).hasSizeLessThan(200_000);
        assertThat(Yaml.parse(new String(yaml, StandardCharsets.UTF_8)).path("data"))
                .isEqualTo(stored.path("data"));
    }
}
