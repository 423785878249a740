package org.nakhoda.node.firewall;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A transport protocol that Kubernetes knows. {@link #toString} is its name in nftables and conntrack. */
public enum Protocol {
    TCP,
    UDP,
    SCTP;

    private static final int MAX_PORT = 65535;

    /** @param text as the API spells it; null means TCP */
    public static Optional<Protocol> tryParse(String text) {
        return text == null
                ? Optional.of(TCP)
                : Stream.of(values())
                        .filter(protocol -> protocol.name().equals(text))
                        .findFirst();
    }

    /** False for null. */
    public static boolean isPort(Integer number) {
        return number != null && number >= 1 && number <= MAX_PORT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
