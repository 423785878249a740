package org.nakhoda.it.access;

import java.util.Set;

/** The kinds of callers. */
enum Identity {
    ANONYMOUS,
    /** The token that {@code nakhoda token --worker} prints. */
    JOIN_TOKEN,
    /** The client certificate of the worker that runs team A's pod. */
    NODE,
    /** A user with a client certificate and no roles. */
    NO_ROLES,
    VIEW(Team.A, "view"),
    EDIT(Team.A, "view", "edit"),
    ADMIN(Team.A, "view", "edit", "admin"),
    /** The user {@link #EDIT}, by the cookie of a console session. */
    SESSION(Team.A, "view", "edit"),
    /** A service account in team A's namespace, without roles. */
    SERVICE_ACCOUNT,
    /** An OpenID Connect user whose group has the role {@code edit} in team B's namespace. */
    OIDC(Team.B, "view", "edit"),
    /** A member of {@code system:masters}. */
    ADMINISTRATOR;

    private final Team team;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of
    private final Set<String> roles;

    Identity() {
        this(null);
    }

    Identity(Team team, String... roles) {
        this.team = team;
        this.roles = Set.of(roles);
    }

    /** Whether this caller has the default role, or one that includes it, in the team's namespace. */
    boolean has(String role, Team in) {
        return team == in && roles.contains(role);
    }
}
