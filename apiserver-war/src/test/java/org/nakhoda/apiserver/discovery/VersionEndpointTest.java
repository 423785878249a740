package org.nakhoda.apiserver.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import tools.jackson.databind.JsonNode;

class VersionEndpointTest {
    @Test
    void aMalformedTimeoutIsRejected() {
        SharedApiServer.admin()
                .get("/version?timeout=soon")
                .refused(400, "BadRequest", "invalid timeout specified in the request URL");
        SharedApiServer.admin().get("/api/v1/namespaces/default?timeout=3").refused(400, "BadRequest");
        SharedApiServer.admin().get("/version?timeout=1m0s").expect(200);
        SharedApiServer.admin().get("/version?timeout=0").expect(200);
    }

    @Test
    void tellsTheApisVersionAndTheBuildHonestly() {
        JsonNode version = Requests.json(new VersionEndpoint(VersionInfo.ofThisBuild()).document());
        assertThat(version.path("major").asString()).isEqualTo("1");
        assertThat(version.path("minor").asString()).isEqualTo("37");
        assertThat(version.path("gitVersion").asString()).matches("v1\\.37\\.0\\+nakhoda-\\d+\\.\\d+\\.\\d+");
        assertThat(version.path("buildDate").asString()).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");
        assertThat(version.path("compiler").asString()).isEqualTo("javac");
        assertThat(version.path("platform").asString()).matches("[a-z]+/(amd64|arm64)");
    }
}
