package org.nakhoda.apiserver.security.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.testing.SharedApiServer;

class AuditSubsystemTest {
    private static final String ALL = "omitStages: [RequestReceived]\nrules: [{level: RequestResponse}]";
    private static final String LOGS = "/api/v1/namespaces/d/pods/p/log";

    @TempDir
    Path folder;

    private List<String> logged(String pointer) throws IOException {
        return Files.readAllLines(folder.resolve("audit.log")).stream()
                .map(line -> Json.parse(line).at(pointer).asString(""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users: [jane]                                         | /version                  | true
            users: [joe], userGroups: [crew]                      | /version                  | false
            userGroups: [cooks, crew]                             | /version                  | true
            userGroups: [cooks]                                   | /version                  | false
            verbs: [list]                                         | /api/v1/pods              | true
            verbs: [get]                                          | /api/v1/pods              | false
            namespaces: [d]                                       | /api/v1/namespaces/d/pods | true
            namespaces: [""]                                      | /api/v1/namespaces/d/pods | false
            namespaces: [""]                                      | /api/v1/nodes             | true
            namespaces: [""]                                      | /version                  | false
            nonResourceURLs: ["/api*"]                            | /apis/apps                | true
            nonResourceURLs: ["*"]                                | /api/v1/pods              | false
            nonResourceURLs: [/api]                               | /apis                     | false
            resources: [{group: apps}]                            | /apis/apps/v1/deployments | true
            resources: [{group: "*"}]                             | /apis/apps/v1/deployments | true
            resources: [{resources: ["*"]}]                       | /apis/apps/v1/deployments | false
            resources: [{resources: ["*"]}]                       | /api/v1/nodes/a/status    | true
            resources: [{resources: [nodes]}]                     | /api/v1/nodes/a/status    | false
            resources: [{resources: [nodes/status]}]              | /api/v1/nodes/a/status    | true
            resources: [{resources: ["*/status"]}]                | /api/v1/nodes/a/status    | true
            resources: [{resources: ["*/status"]}]                | /api/v1/nodes/a           | false
            resources: [{resources: ["nodes/*"]}]                 | /api/v1/nodes/a           | true
            resources: [{resources: [nodes], resourceNames: [a]}] | /api/v1/nodes/a           | true
            resources: [{resources: [nodes], resourceNames: [a]}] | /api/v1/nodes             | false
            """)
    void a_rule_matches_if_all_its_lists_do(String lists, String path, boolean matches) throws IOException {
        try (AuditSubsystem audit = AuditFixtures.open(folder, "rules: [{level: Metadata, " + lists + "}]")) {
            AuditFixtures.arrive(audit, path);
        }

        assertThat(logged("/stage")).hasSize(matches ? 1 : 0);
    }

    @Test
    void every_fault_of_every_file_is_named_at_once() {
        String policy = """
                omitStages: [Never]
                rules:
                - {level: All, user: [jane], verbs: get, omitManagedFields: 1}
                - {namespaces: [d], nonResourceURLs: [healthz, "/a*b"]}
                - {level: None, resources: [{group: apps/v1, resourceNames: [a]}, pods]}
                """;

        assertThatIllegalArgumentException()
                .isThrownBy(() -> AuditFixtures.open(
                        folder,
                        policy,
                        "audit-log-path",
                        folder.toString(),
                        "audit-webhook-config-file",
                        folder + "/none"))
                .withMessageContainingAll(
                        "policy.yaml: omitStages[0]: is \"Never\"",
                        "rules[0].level: is \"All\" and must be None or",
                        "rules[0].user: unknown field",
                        "rules[0].verbs: must be a list",
                        "rules[0].omitManagedFields: must be true or false",
                        "rules[1].level: is missing",
                        "rules[1].nonResourceURLs: cannot be combined",
                        "rules[1].nonResourceURLs[0]:",
                        "rules[1].nonResourceURLs[1]:",
                        "rules[2].resources[0].group:",
                        "rules[2].resources[0].resourceNames:",
                        "rules[2].resources[1]: must be an object",
                        "audit-log-path " + folder + ": must be a file",
                        "none: no such file");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AuditFixtures.open(folder, ""))
                .withMessageContaining("rules: must have at least one");
    }

    @Test
    void without_a_policy_there_is_no_trail() throws IOException {
        try (AuditSubsystem audit = AuditFixtures.open(folder, "", "audit-policy-file", "", "audit-log-path", "")) {
            assertThat(AuditFixtures.arrive(audit, LOGS)).isSameAs(AuditTrail.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"blocking, /api/v1/nodes/a, true", "blocking, /version, false", "batch, /api/v1/nodes/a, false"})
    void only_what_may_be_written_at_once_may_block(String mode, String path, boolean blocks) throws IOException {
        String policy = "rules: [{level: None, users: [joe]}, {level: None, nonResourceURLs: ['*']}, {level: Request}]";
        try (AuditSubsystem audit = AuditFixtures.open(folder, policy, "audit-log-mode", mode)) {
            assertThat(audit.mayBlock(
                            AuditFixtures.get(path),
                            SharedApiServer.server().router().describe(AuditFixtures.get(path))))
                    .isEqualTo(blocks);
        }
    }

    @Test
    void only_the_strict_mode_refuses_what_a_full_disk_keeps_from_the_log() throws IOException {
        String policy = "rules: [{level: Metadata}]";
        try (AuditSubsystem lenient = AuditFixtures.open(folder, policy, "audit-log-path", "/dev/full");
                AuditSubsystem strict = AuditFixtures.open(
                        folder, policy, "audit-log-path", "/dev/full", "audit-log-mode", "blocking-strict")) {
            AuditFixtures.arrive(lenient, LOGS);
            assertThatThrownBy(() -> AuditFixtures.arrive(strict, LOGS)).isInstanceOf(ApiException.class);

            assertThat(AuditFixtures.count(lenient, "error", "plugin", "log")).isOne();
            assertThat(AuditFixtures.count(strict, "requests.rejected")).isOne();
        }
    }

    @Test
    void a_stream_is_complete_once_also_if_it_breaks_and_a_fault_of_the_server_is_a_panic() throws IOException {
        try (AuditSubsystem audit = AuditFixtures.open(folder, ALL, "audit-log-mode", "batch")) {
            AuditTrail stream = AuditFixtures.arrive(audit, LOGS);
            Body breaking = new Body.Streamed("text/plain", out -> {
                throw new IOException("gone");
            });
            Body.Streamed sent = (Body.Streamed)
                    stream.answered(new ApiResponse(200, Map.of(), breaking)).body();
            assertThatThrownBy(() -> sent.writer().write(new ByteArrayOutputStream()))
                    .hasMessage("gone");
            AuditTrail failing = AuditFixtures.arrive(audit, LOGS);
            failing.panicked();
            failing.answered(ApiResponse.text(500, ""));
            stream.ended();
        }

        assertThat(logged("/stage")).containsExactly("ResponseStarted", "ResponseComplete", "Panic");
    }

    @Test
    void an_answer_that_is_too_large_is_left_out_and_that_is_said() throws IOException {
        try (AuditSubsystem audit = AuditFixtures.open(folder, ALL)) {
            AuditFixtures.arrive(audit, "/api/v1/pods")
                    .answered(ApiResponse.json(200, Json.object().put("kind", "x".repeat(AuditEventBodies.LARGEST))));
        }

        assertThat(logged("/annotations/audit.k8s.io~1truncated")).containsExactly("true");
        assertThat(logged("/responseObject/kind")).containsExactly("");
    }
}
