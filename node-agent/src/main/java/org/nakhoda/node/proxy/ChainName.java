package org.nakhoda.node.proxy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.nakhoda.node.firewall.Protocol;

/** Names of chains: readable, unique, and short enough for nftables (128 bytes with what is added). */
final class ChainName {
    private static final int LONGEST_READABLE = 50;

    private ChainName() {}

    static String of(ServicePort port) {
        return of(port.id(), port.protocol());
    }

    /** @param id unique among the things of one protocol */
    static String of(String id, Protocol protocol) {
        String readable = id.replaceAll("[^a-z0-9-]", "-");
        if (readable.length() <= LONGEST_READABLE) {
            return hash(id + "/" + protocol, 5) + "-" + readable;
        }
        // A tenant could vary the part that is cut off until a short hash equals another Service's.
        return hash(id + "/" + protocol, 10) + "-" + readable.substring(0, LONGEST_READABLE - 10);
    }

    private static String hash(String text, int bytes) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
