package org.nakhoda.api.validation;

import java.util.regex.Pattern;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;

/** Checks of addresses in text, for validation. Code that acts on an address keeps the {@link IpAddress} instead. */
public final class AddressValidation {
    private static final int LONGEST_HOST_NAME = 253;
    private static final Pattern PADDED_IPV4 =
            Pattern.compile("(0*(25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}0*(25[0-5]|2[0-4]\\d|1?\\d?\\d)");

    private AddressValidation() {}

    /** Whether a host name could be taken for an address. Some resolvers accept leading zeros. */
    public static boolean resemblesIp(String text) {
        return isIp(text)
                || text.length() <= LONGEST_HOST_NAME
                        && PADDED_IPV4.matcher(text).matches();
    }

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

    /** An address as Kubernetes writes it: not IPv4-mapped, and IPv6 in lower case with its longest run of zeros shortened (RFC 5952). */
    public static boolean isCanonical(String text) {
        return IpAddress.tryParse(text)
                .filter(address -> address.unmapped().toString().equals(text))
                .isPresent();
    }

    /** The address as {@link #isCanonical} wants it. Text that is no address is returned unchanged. */
    public static String canonical(String text) {
        return IpAddress.tryParse(text)
                .map(address -> address.unmapped().toString())
                .orElse(text);
    }

    /** A range in canonical form, whose address has no bits beyond its prefix. */
    public static boolean isCanonicalCidr(String text) {
        return IpPrefix.tryParse(text)
                .filter(prefix -> !prefix.address().isMapped()
                        && prefix.masked().toString().equals(text))
                .isPresent();
    }

    /** The canonical form (RFC 5952) of an address that {@link #isIpv6} accepts. */
    public static String canonicalIpv6(String text) {
        return IpAddress.parse(text).toString();
    }
}
