package org.nakhoda.api.cel;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.INT;
import static dev.cel.common.types.SimpleType.STRING;

import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;

/** IP addresses and networks. As in Kubernetes, an IPv4-mapped IPv6 address is an error. */
final class IpAndCidrFunctions {
    private IpAndCidrFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.global("ip", OpaqueTypes.IP, a -> ip((String) a[0]), STRING)
                .global("isIP", BOOL, a -> IsParsableFunctions.succeeds(() -> ip((String) a[0])), STRING)
                .global(
                        "ip.isCanonical",
                        BOOL,
                        a -> ip((String) a[0]).toString().equals(a[0]),
                        STRING)
                .global("string", STRING, a -> a[0].toString(), OpaqueTypes.IP)
                .member("family", INT, a -> ((IpAddress) a[0]).isIpv4() ? 4L : 6L, OpaqueTypes.IP)
                .member("isUnspecified", BOOL, a -> ((IpAddress) a[0]).isUnspecified(), OpaqueTypes.IP)
                .member("isLoopback", BOOL, a -> ((IpAddress) a[0]).isLoopback(), OpaqueTypes.IP)
                .member("isLinkLocalMulticast", BOOL, a -> ((IpAddress) a[0]).isLinkLocalMulticast(), OpaqueTypes.IP)
                .member("isLinkLocalUnicast", BOOL, a -> ((IpAddress) a[0]).isLinkLocalUnicast(), OpaqueTypes.IP)
                .member("isGlobalUnicast", BOOL, a -> ((IpAddress) a[0]).isGlobalUnicast(), OpaqueTypes.IP)
                .global("cidr", OpaqueTypes.CIDR, a -> cidr((String) a[0]), STRING)
                .global("isCIDR", BOOL, a -> IsParsableFunctions.succeeds(() -> cidr((String) a[0])), STRING)
                .global("string", STRING, a -> a[0].toString(), OpaqueTypes.CIDR)
                .member("ip", OpaqueTypes.IP, a -> ((IpPrefix) a[0]).address(), OpaqueTypes.CIDR)
                .member("masked", OpaqueTypes.CIDR, a -> ((IpPrefix) a[0]).masked(), OpaqueTypes.CIDR)
                .member("prefixLength", INT, a -> (long) ((IpPrefix) a[0]).length(), OpaqueTypes.CIDR)
                .member(
                        "containsIP",
                        BOOL,
                        a -> ((IpPrefix) a[0]).contains((IpAddress) a[1]),
                        OpaqueTypes.CIDR,
                        OpaqueTypes.IP)
                .member(
                        "containsIP",
                        BOOL,
                        a -> ((IpPrefix) a[0]).contains(ip((String) a[1])),
                        OpaqueTypes.CIDR,
                        STRING)
                .member(
                        "containsCIDR",
                        BOOL,
                        a -> ((IpPrefix) a[0]).contains((IpPrefix) a[1]),
                        OpaqueTypes.CIDR,
                        OpaqueTypes.CIDR)
                .member(
                        "containsCIDR",
                        BOOL,
                        a -> ((IpPrefix) a[0]).contains(cidr((String) a[1])),
                        OpaqueTypes.CIDR,
                        STRING);
    }

    private static IpAddress ip(String text) {
        IpAddress address = IpAddress.tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException("IP Address \"" + text + "\" parse error"));
        rejectMapped(address, text);
        return address;
    }

    private static IpPrefix cidr(String text) {
        IpPrefix prefix = IpPrefix.tryParse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException("network address parse error during conversion from string: \""
                                + text + "\" is not a network in CIDR notation"));
        rejectMapped(prefix.address(), text);
        return prefix;
    }

    private static void rejectMapped(IpAddress address, String text) {
        if (address.isMapped()) {
            throw new IllegalArgumentException("IPv4-mapped IPv6 address \"" + text + "\" is not allowed");
        }
    }
}
