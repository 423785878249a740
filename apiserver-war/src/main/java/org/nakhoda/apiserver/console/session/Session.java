package org.nakhoda.apiserver.console.session;

import java.time.Instant;
import org.nakhoda.apiserver.security.authn.UserInfo;

/**
 * A session that is good now.
 *
 * @param name of its Secret; tells nothing of the cookie
 * @param expires unless it is used before
 */
public record Session(String name, UserInfo user, Instant expires) {}
