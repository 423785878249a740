package org.nakhoda.apiserver.security.audit;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.nakhoda.apiserver.configfile.WebhookKubeconfig;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.config.settings.AuditSettings;
import org.nakhoda.config.settings.Setting;

/** A master's audit, put together from its settings. It holds no thread and no open file before its first event. */
public final class AuditSubsystem implements Audit, AutoCloseable {
    private final AuditPolicy policy;
    private final AuditDispatcher backends;
    private final Clock clock;

    private AuditSubsystem(AuditPolicy policy, AuditDispatcher backends, Clock clock) {
        this.policy = policy;
        this.backends = backends;
        this.clock = clock;
    }

    /**
     * @param executor for tasks that may wait
     * @throws IllegalArgumentException naming every fault of the files that the settings name
     */
    public static AuditSubsystem of(AuditSettings settings, Executor executor, Clock clock) {
        List<String> faults = new ArrayList<>();
        AuditPolicy policy = settings.policyFile()
                .map(file -> AuditPolicyFile.read(file, about(Setting.AUDIT_POLICY_FILE, file, faults)))
                .orElse(AuditPolicy.NONE);
        Optional<AuditSink> log = settings.log().path().map(file -> {
            AuditLogFile sink = new AuditLogFile(file, settings.log(), executor, clock);
            sink.prepare(about(Setting.AUDIT_LOG_PATH, file, faults));
            return sink;
        });
        Optional<AuditSink> webhook = settings.webhook()
                .configFile()
                .flatMap(file ->
                        WebhookKubeconfig.read(file, executor, about(Setting.AUDIT_WEBHOOK_CONFIG_FILE, file, faults)))
                .map(server -> new AuditWebhook(server, settings.webhook().initialBackoff()));
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", faults));
        }
        return new AuditSubsystem(policy, new AuditDispatcher(settings, log, webhook, executor), clock);
    }

    private static Consumer<String> about(Setting setting, Path file, List<String> faults) {
        return fault -> faults.add(setting.key() + " " + file + ": " + fault);
    }

    /** Shows Kubernetes' {@code apiserver_audit_*} counters there. */
    public void measure(MeterRegistry registry) {
        backends.measure(registry);
    }

    @Override
    public AuditTrail begin(ApiRequest request, RequestInfo target) {
        return policy.rules().isEmpty()
                ? AuditTrail.NONE
                : new AuditEventBuilder(policy, backends, clock, request, target);
    }

    @Override
    public boolean mayBlock(ApiRequest request, RequestInfo target) {
        return backends.blocking() && policy.mayKeep(request, target);
    }

    /** Delivers what waits, for some seconds at most. Idempotent. */
    @Override
    public void close() {
        backends.close();
    }
}
