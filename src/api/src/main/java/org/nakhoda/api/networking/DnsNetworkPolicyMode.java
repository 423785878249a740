package org.nakhoda.api.networking;

import java.util.Locale;
import java.util.Map;

/**
 * Whether egress NetworkPolicies apply to queries to cluster DNS. The choice is an annotation of the Namespace {@code kube-system}, so that
 * every node follows it and backups contain it. A cluster without the annotation is older than the choice.
 */
public enum DnsNetworkPolicyMode {
    ENFORCE,
    EXEMPT;

    public static final String NAMESPACE = "kube-system";
    public static final String ANNOTATION = "nakhoda.org/dns-egress-policy";

    /** @param annotations of the Namespace; may be null. A misspelled value enforces. */
    public static DnsNetworkPolicyMode of(Map<String, String> annotations) {
        String value = annotations == null ? null : annotations.get(ANNOTATION);
        return value == null || value.equals(EXEMPT.text()) ? EXEMPT : ENFORCE;
    }

    /** The value of the annotation and of the setting. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
