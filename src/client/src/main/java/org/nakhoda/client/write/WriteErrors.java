package org.nakhoda.client.write;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** Classifies the errors with which the API rejects a write. */
public final class WriteErrors {
    private WriteErrors() {}

    /** Whether a creation was refused because there is an object of that name. */
    public static boolean isNameTaken(Exception e) {
        return e instanceof KubernetesClientException api
                && api.getStatus() != null
                && "AlreadyExists".equals(api.getStatus().getReason());
    }

    /** Whether a creation was refused because its namespace is going away: there is nothing to complain about or to repeat. */
    public static boolean isNamespaceTerminating(Exception e) {
        return e instanceof KubernetesClientException api
                && api.getStatus() != null
                && api.getStatus().getDetails() != null
                && api.getStatus().getDetails().getCauses().stream()
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }
}
