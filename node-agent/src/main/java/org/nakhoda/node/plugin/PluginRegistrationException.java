package org.nakhoda.node.plugin;

/** A plugin's registration is rejected. The message is sent to it. */
public final class PluginRegistrationException extends Exception {
    private static final long serialVersionUID = 1L;

    public PluginRegistrationException(String message) {
        super(message);
    }

    public PluginRegistrationException(String message, Throwable cause) {
        super(message, cause);
    }
}
