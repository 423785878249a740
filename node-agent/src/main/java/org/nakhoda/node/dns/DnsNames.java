package org.nakhoda.node.dns;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Conversions between text, addresses and DNS names. */
final class DnsNames {
    private static final Name ARPA = Name.fromConstantString("arpa.");

    private DnsNames() {}

    /** @throws IllegalArgumentException if the text is not a domain name */
    static Name absolute(String text) {
        return below(Name.root, text.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not a domain name"));
    }

    /** Empty if the name would be too long. */
    static Optional<Name> below(Name parent, String relative) {
        try {
            return Optional.of(Name.fromString(relative, parent));
        } catch (TextParseException e) {
            return Optional.empty();
        }
    }

    /** The address that a complete name in {@code in-addr.arpa} or {@code ip6.arpa} stands for. */
    static Optional<IpAddress> reversed(Name name) {
        if (!name.subdomain(ARPA)) {
            return Optional.empty();
        }
        try {
            InetAddress address = ReverseMap.fromName(name);
            return ReverseMap.fromAddress(address).equals(name) ? Optional.of(IpAddress.of(address)) : Optional.empty();
        } catch (UnknownHostException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** {@code A} or {@code AAAA}. */
    static int type(IpAddress address) {
        return address.unmapped().isIpv4() ? Type.A : Type.AAAA;
    }

    static Record addressRecord(Name owner, IpAddress address) {
        return type(address) == Type.A
                ? new ARecord(owner, DClass.IN, Reply.MAX_TTL, address.toInetAddress())
                : new AAAARecord(owner, DClass.IN, Reply.MAX_TTL, address.toInetAddress());
    }
}
