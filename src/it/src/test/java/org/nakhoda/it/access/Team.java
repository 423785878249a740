package org.nakhoda.it.access;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Two teams that do not trust each other. Team A's pod runs on the worker whose certificate the test has; team B's runs elsewhere. */
enum Team {
    A("team-a"),
    B("team-b");

    private final String namespace;

    Team(String namespace) {
        this.namespace = namespace;
    }

    String namespace() {
        return namespace;
    }

    /** Occurs in names and labels of the team's objects and in no request, so a response that contains it reveals such an object. */
    String marker() {
        return "marker-of-" + namespace;
    }

    /** The value of the team's Secret, as the API shows it. */
    String secret() {
        return Base64.getEncoder().encodeToString(("secret-of-" + namespace).getBytes(StandardCharsets.UTF_8));
    }
}
