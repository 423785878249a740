package org.nakhoda.apiserver.deployment;

import org.nakhoda.api.settings.Setting;

/** Ends a deployment with one line for who runs the server, and no frames of a stack. */
public final class DeploymentRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param reason may speak of the launcher's flags, which are settings here */
    DeploymentRefused(String reason) {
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
