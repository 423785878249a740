package org.nakhoda.node.firewall;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Seeded values for fields that tenants and nodes write: mostly valid, often equal or overlapping, sometimes an injection. */
public final class HostileText {
    /** In every injection, so that tests can show that none reaches a script. */
    public static final String MARKER = "INJECTED";

    private static final List<String> INJECTIONS = List.of(
            " } INJECTED",
            "\nadd table ip INJECTED",
            "; INJECTED",
            " INJECTED",
            "\"INJECTED",
            " # INJECTED",
            "%INJECTED",
            ", $INJECTED");
    private static final List<String> ODD_ADDRESSES = List.of(
            "",
            "0.0.0.0",
            "::",
            "::1",
            "127.0.0.1",
            "255.255.255.255",
            "::ffff:10.244.0.1",
            "::ffff:a:1",
            "::10.0.0.1",
            "010.244.0.1",
            "10.244.1",
            "FD00:244:0::1",
            "fd00:244::0001",
            "localhost",
            "10.244.0.1/32",
            "dead::beef",
            "1::",
            "224.0.0.1");

    private final Random random;

    public HostileText(Random random) {
        this.random = random;
    }

    public String address() {
        return random.nextInt(6) == 0
                ? oneOf(ODD_ADDRESSES)
                : spoil(oneOf(List.of("10.244.0.", "10.244.1.", "192.0.2.", "fd00:244::", "fd00:2::"))
                        + (1 + random.nextInt(12)));
    }

    public String prefix() {
        String address = address();
        return spoil(address + "/" + random.nextInt(address.contains(":") ? 131 : 34));
    }

    public int port() {
        return random.nextInt(12) == 0
                ? oneOf(List.of(0, -1, 65535, 65536, Integer.MAX_VALUE))
                : 78 + random.nextInt(6);
    }

    public String protocol() {
        return spoil(oneOf(List.of("TCP", "TCP", "UDP", "SCTP")));
    }

    /** Now and then with an injection. */
    public String spoil(String text) {
        return random.nextInt(16) == 0 ? text + oneOf(INJECTIONS) : text;
    }

    public <T> List<T> some(int most, Supplier<T> values) {
        return Stream.generate(values).limit(random.nextInt(most + 1)).toList();
    }

    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
