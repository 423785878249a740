package org.nakhoda.config.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What is audited, and where its events go. The settings have the names of kube-apiserver's flags.
 *
 * @param policyFile nothing is audited without one; with one there is a log, a webhook or both
 */
public record AuditSettings(Optional<Path> policyFile, Log log, Webhook webhook) {
    /** As the path of the log: the master's standard output. */
    public static final Path STANDARD_OUTPUT = Path.of("-");

    private static final int MOST = 1_000_000;

    /** Whether a request waits for its events. */
    public enum Mode {
        /** It does not; events that come faster than they can be written are dropped. */
        BATCH,
        BLOCKING,
        /** It does, and is refused if the event of its arrival cannot be written. */
        BLOCKING_STRICT;

        /** As it is set. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A file of events. Of each limit, zero means that there is none. */
    public record Log(
            Optional<Path> path, Mode mode, int maxMegabytes, Duration maxAge, int maxBackups, boolean compress) {}

    /**
     * A server that is sent events.
     *
     * @param bufferSize in events, as is {@code batchSize}
     */
    public record Webhook(
            Optional<Path> configFile, int bufferSize, int batchSize, Duration batchWait, Duration initialBackoff) {}

    static AuditSettings read(SettingsReader reader, List<String> faults) {
        Optional<Path> policy = reader.file(Setting.AUDIT_POLICY_FILE);
        Log log = new Log(
                reader.text(Setting.AUDIT_LOG_PATH).equals(STANDARD_OUTPUT.toString())
                        ? Optional.of(STANDARD_OUTPUT)
                        : reader.file(Setting.AUDIT_LOG_PATH),
                mode(reader),
                reader.number(Setting.AUDIT_LOG_MAXSIZE, 0, MOST),
                Duration.ofDays(reader.number(Setting.AUDIT_LOG_MAXAGE, 0, MOST)),
                reader.number(Setting.AUDIT_LOG_MAXBACKUP, 0, MOST),
                reader.flag(Setting.AUDIT_LOG_COMPRESS));
        Webhook webhook = new Webhook(
                reader.file(Setting.AUDIT_WEBHOOK_CONFIG_FILE),
                reader.number(Setting.AUDIT_WEBHOOK_BATCH_BUFFER_SIZE, 1, MOST),
                reader.number(Setting.AUDIT_WEBHOOK_BATCH_MAX_SIZE, 1, MOST),
                reader.duration(Setting.AUDIT_WEBHOOK_BATCH_MAX_WAIT),
                reader.duration(Setting.AUDIT_WEBHOOK_INITIAL_BACKOFF));
        boolean kept = log.path().isPresent() || webhook.configFile().isPresent();
        if (policy.isPresent() && !kept) {
            faults.add("audit-policy-file: no audit backend is configured: also set audit-log-path or"
                    + " audit-webhook-config-file");
        } else if (policy.isEmpty() && kept) {
            faults.add("audit-policy-file: is required: an audit log or webhook receives no events without a policy");
        }
        return new AuditSettings(policy, log, webhook);
    }

    private static Mode mode(SettingsReader reader) {
        return switch (reader.oneOf(Setting.AUDIT_LOG_MODE, Set.of("batch", "blocking", "blocking-strict"))) {
            case "batch" -> Mode.BATCH;
            case "blocking-strict" -> Mode.BLOCKING_STRICT;
            default -> Mode.BLOCKING;
        };
    }
}
