package org.nakhoda.apiserver.discovery;

import java.util.Locale;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.ApiResponse;
import tools.jackson.databind.node.ObjectNode;

/** {@code /version}: the fields that Kubernetes' clients read, with Java where Kubernetes says Go. */
public final class VersionEndpoint {

    private final ObjectNode body;

    public VersionEndpoint(VersionInfo version) {
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        this.body = Json.object()
                .put("major", Integer.toString(version.major()))
                .put("minor", Integer.toString(version.minor()))
                .put("emulationMajor", Integer.toString(version.major()))
                .put("emulationMinor", Integer.toString(version.minor()))
                .put("minCompatibilityMajor", Integer.toString(version.major()))
                .put("minCompatibilityMinor", Integer.toString(version.minor() - 1))
                .put("gitVersion", version.gitVersion())
                .put("gitCommit", version.gitCommit())
                .put("gitTreeState", "clean")
                .put("buildDate", version.buildDate().toString())
                .put("goVersion", "java" + Runtime.version().feature())
                .put("compiler", "javac")
                .put("platform", System.getProperty("os.name").toLowerCase(Locale.ROOT) + "/" + architecture);
    }

    public ApiResponse document() {
        return ApiResponse.json(200, body);
    }
}
