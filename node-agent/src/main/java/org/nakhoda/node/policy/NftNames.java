package org.nakhoda.node.policy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Names of chains and sets: unique, the same for the same identity, and short enough for nftables. */
final class NftNames {
    private static final int LONGEST_READABLE = 60;
    private static final int HASH_BYTES = 12;

    private NftNames() {}

    static String hashed(String prefix, String identity) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8));
            return prefix + "-" + HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** With as much of the identity as fits, for people who read the rules. */
    static String readable(String prefix, String identity) {
        String readable = identity.replaceAll("[^a-z0-9-]", "-");
        return hashed(prefix, identity) + "-" + readable.substring(0, Math.min(readable.length(), LONGEST_READABLE));
    }
}
