package org.nakhoda.apiserver.security.audit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.config.settings.AuditSettings;
import org.nakhoda.config.settings.Settings;

/** Audit logs and requests as tests need them. */
final class AuditFixtures {
    static final UserInfo JANE = new UserInfo("jane", "", Set.of("crew"), Map.of());
    static final Executor THREADS = task -> new Thread(task).start();

    private AuditFixtures() {}

    /** With {@code audit.log} in the folder; {@code more} are names and values of further settings. */
    static AuditSettings settings(Path folder, String policy, String... more) throws IOException {
        Path file = Files.writeString(
                folder.resolve("policy.yaml"), "apiVersion: audit.k8s.io/v1\nkind: Policy\n" + policy);
        Map<String, String> values =
                new HashMap<>(Map.of("data-dir", folder.toString(), "node-name", "n", "node-address", "127.0.0.1"));
        values.put("audit-policy-file", file.toString());
        values.put("audit-log-path", folder + "/audit.log");
        for (int i = 0; i < more.length; i += 2) {
            values.put(more[i], more[i + 1]);
        }
        return Settings.of(values).audit();
    }

    static AuditSubsystem open(Path folder, String policy, String... more) throws IOException {
        return AuditSubsystem.of(settings(folder, policy, more), THREADS, Clock.systemUTC());
    }

    static ApiRequest get(String path) {
        return new ApiRequest(
                "GET", List.of(path.substring(1).split("/", -1)), Map.of(), Map.of(), new byte[0], null, null);
    }

    /** Of a GET by Jane, who has been authenticated. */
    static AuditTrail arrive(AuditSubsystem audit, String path) {
        AuditTrail trail =
                audit.begin(get(path), SharedApiServer.server().router().describe(get(path)));
        trail.authenticated(JANE);
        return trail;
    }

    static double count(AuditSubsystem audit, String name, String... tags) {
        MeterRegistry registry = new SimpleMeterRegistry();
        audit.measure(registry);
        return registry.get("apiserver.audit." + name)
                .tags(tags)
                .functionCounter()
                .count();
    }
}
