package org.nakhoda.apiserver.server.hosting;

import org.nakhoda.config.settings.Setting;

/** Aborts a deployment with one line for the operator, without a stack trace. */
public final class DeploymentFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param reason may speak of the launcher's flags, which are settings here */
    DeploymentFailedException(String reason) {
        super("Nakhoda cannot start: " + withoutFlags(reason).replaceAll("\\s*\\R\\s*", " "), null, false, false);
    }

    private static String withoutFlags(String reason) {
        String text = reason;
        for (Setting setting : Setting.values()) {
            text = text.replaceAll("--" + setting.key() + "(?![-\\w])", setting.environmentVariable());
        }
        return text;
    }
}
