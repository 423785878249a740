package org.nakhoda.apiserver.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * What a namespace's labels say: what is refused, what is noted for auditors, what the writer is warned of. A label that
 * cannot be read refuses most and warns of nothing.
 */
record NamespacePolicy(
        VersionedSecurityLevel enforce,
        VersionedSecurityLevel audit,
        VersionedSecurityLevel warn,
        List<StatusCause> faults) {
    static final NamespacePolicy NONE = new NamespacePolicy(
            VersionedSecurityLevel.PRIVILEGED,
            VersionedSecurityLevel.PRIVILEGED,
            VersionedSecurityLevel.PRIVILEGED,
            List.of());

    static final String PREFIX = "pod-security.kubernetes.io/";
    private static final FieldPath LABELS = FieldPath.of("metadata").child("labels");

    NamespacePolicy {
        faults = List.copyOf(faults);
    }

    static NamespacePolicy of(Map<String, String> labels, NamespacePolicy defaults) {
        boolean none = true;
        for (String label : labels.keySet()) {
            none &= !label.startsWith(PREFIX);
        }
        if (none) {
            return defaults;
        }
        List<StatusCause> faults = new ArrayList<>();
        VersionedSecurityLevel enforce = mode(labels, "enforce", defaults.enforce, PodSecurityLevel.RESTRICTED, faults);
        boolean readable = faults.isEmpty() && labels.containsKey(PREFIX + "enforce");
        VersionedSecurityLevel audit = mode(labels, "audit", defaults.audit, PodSecurityLevel.PRIVILEGED, faults);
        VersionedSecurityLevel warn = mode(labels, "warn", defaults.warn, PodSecurityLevel.PRIVILEGED, faults);
        return new NamespacePolicy(enforce, audit, readable ? followed(labels, "warn", warn, enforce) : warn, faults);
    }

    private static VersionedSecurityLevel mode(
            Map<String, String> labels,
            String mode,
            VersionedSecurityLevel unlabelled,
            PodSecurityLevel ifUnreadable,
            List<StatusCause> faults) {
        VersionedSecurityLevel found = unlabelled;
        String level = labels.get(PREFIX + mode);
        if (level != null) {
            Optional<PodSecurityLevel> parsed = PodSecurityLevel.of(level);
            if (parsed.isEmpty()) {
                fault(PREFIX + mode, level, "must be one of privileged, baseline, restricted", faults);
            }
            found = found.withLevel(parsed.orElse(ifUnreadable));
        }
        String version = labels.get(PREFIX + mode + "-version");
        if (version != null) {
            OptionalInt parsed = VersionedSecurityLevel.version(version);
            if (parsed.isEmpty()) {
                fault(PREFIX + mode + "-version", version, "must be \"latest\" or \"v1.x\"", faults);
            }
            found = found.withMinor(parsed.orElse(VersionedSecurityLevel.LATEST));
        }
        return found;
    }

    private static void fault(String label, String value, String why, List<StatusCause> faults) {
        FieldErrors errors = new FieldErrors();
        errors.invalid(LABELS.key(label), JsonNodeFactory.instance.stringNode(value), why);
        faults.addAll(errors.causes());
    }

    /** Who is not told otherwise is warned of what would be refused: writers of workloads would not see it else. */
    private static VersionedSecurityLevel followed(
            Map<String, String> labels, String mode, VersionedSecurityLevel stated, VersionedSecurityLevel enforce) {
        if (labels.containsKey(PREFIX + mode) || enforce.level().compareTo(stated.level()) <= 0) {
            return stated;
        }
        VersionedSecurityLevel followed = stated.withLevel(enforce.level());
        return labels.containsKey(PREFIX + mode + "-version") ? followed : followed.withMinor(enforce.minor());
    }
}
