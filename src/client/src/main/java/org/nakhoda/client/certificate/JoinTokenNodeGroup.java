package org.nakhoda.client.certificate;

import java.util.Collection;

/**
 * The group that binds a join token to one node name. Only such a token may replace the machine of an existing Node, and so get
 * the Secrets of that Node's pods.
 */
public final class JoinTokenNodeGroup {
    private static final String PREFIX = "system:bootstrappers:nakhoda:node:";

    private JoinTokenNodeGroup() {}

    /** A bootstrap token's groups cannot contain dots, and a node's name cannot contain colons. */
    public static String of(String nodeName) {
        return PREFIX + nodeName.replace('.', ':');
    }

    /** Whether the groups bind their token to any name. */
    public static boolean isAmong(Collection<String> groups) {
        return groups.stream().anyMatch(group -> group.startsWith(PREFIX));
    }
}
