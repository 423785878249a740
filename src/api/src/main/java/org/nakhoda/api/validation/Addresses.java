package org.nakhoda.api.validation;

import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;

/** Checks of addresses in text, for validation. Code that acts on an address keeps the {@link IpAddress} instead. */
public final class Addresses {
    private Addresses() {}

    public static boolean isIp(String text) {
        return IpAddress.tryParse(text).isPresent();
    }

    public static boolean isIpv4(String text) {
        return IpAddress.tryParse(text).filter(IpAddress::isIpv4).isPresent();
    }

    public static boolean isIpv6(String text) {
        return IpAddress.tryParse(text).filter(IpAddress::isIpv6).isPresent();
    }

    public static boolean isCidr(String text) {
        return IpPrefix.tryParse(text).isPresent();
    }

    /** An address as Kubernetes writes it: IPv6 in lower case, with its longest run of zeros shortened (RFC 5952). */
    public static boolean isCanonical(String text) {
        return IpAddress.tryParse(text)
                .filter(address -> address.toString().equals(text))
                .isPresent();
    }

    /** A range in canonical form, whose address has no bits beyond its prefix. */
    public static boolean isCanonicalCidr(String text) {
        return IpPrefix.tryParse(text)
                .filter(prefix -> prefix.masked().toString().equals(text))
                .isPresent();
    }

    /** The canonical form (RFC 5952) of an address that {@link #isIpv6} accepts. */
    public static String canonicalIpv6(String text) {
        return IpAddress.parse(text).toString();
    }

    /** Whether a range lies within another one and is smaller. Both must be ranges. */
    public static boolean strictlyWithin(String inner, String outer) {
        IpPrefix small = IpPrefix.parse(inner);
        IpPrefix large = IpPrefix.parse(outer);
        return small.length() > large.length() && large.contains(small);
    }
}
